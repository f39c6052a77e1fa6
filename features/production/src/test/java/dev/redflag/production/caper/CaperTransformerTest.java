package dev.redflag.production.caper;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.instrument.cache.ClassCache;
import dev.redflag.instrument.cache.EntryFiles;
import dev.redflag.instrument.config.Coverage;
import dev.redflag.production.instrument.sampling.AccessSite;
import dev.redflag.production.instrument.sampling.SiteWeaver;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CaperTransformerTest {
  @TempDir Path directory;

  /** What is woven. */
  static class Counter {
    int count;
  }

  /** Accesses to another class's field. */
  static class Counting {
    static int add(Counter counter) {
      return ++counter.count;
    }
  }

  /** Of each of two. */
  private static final class Loader extends ClassLoader {
    Loader() {
      super(null);
    }
  }

  @Test
  void aSecondClassOfANameKeepsNoPlaceOfTheMark() throws IOException {
    String name = Counting.class.getName().replace('.', '/');
    byte[] plain;
    try (InputStream in = getClass().getClassLoader().getResourceAsStream(name + ".class")) {
      plain = in.readAllBytes();
    }
    List<AccessSite> accesses = SiteWeaver.of(plain).accesses();
    assertThat(accesses).hasSize(2);
    List<String> sites = accesses.stream().map(access -> access.name().toString()).toList();
    CaperTransformer transformer =
        new CaperTransformer(
            jdk -> jdk.startsWith("java/"),
            new UnseenSites(sites, Set.of()),
            openCache(),
            true,
            null,
            new Coverage(),
            says -> {},
            null);
    Loader first = new Loader();
    Loader second = new Loader();
    Module module = getClass().getModule();
    assertThat(hook(transformer.transform(module, first, name, null, null, plain)))
        .isEqualTo("look");
    assertThat(hook(transformer.transform(module, second, name, null, null, plain)))
        .isEqualTo("access");
    assertThat(hook(transformer.transform(module, first, name, null, null, plain)))
        .isEqualTo("look");
  }

  @Test
  void withoutEscapeAnalysisOnlyTheUnseenSitesGetAHook() throws IOException {
    String name = Counting.class.getName().replace('.', '/');
    byte[] plain;
    try (InputStream in = getClass().getClassLoader().getResourceAsStream(name + ".class")) {
      plain = in.readAllBytes();
    }
    String site = SiteWeaver.of(plain).accesses().get(0).name().toString();
    assertThat(new String(weaveSites(name, plain, List.of(site)), StandardCharsets.ISO_8859_1))
        .contains("reached")
        .doesNotContain("$redflag$local", "publish", "\0\4look");
    assertThat(weaveSites(name, plain, List.of())).isNull();
  }

  @Test
  void aClassComesFromTheCacheUntilOneOfItsOwnSitesIsSeen() throws IOException {
    byte[] plain = bytesOf(Counting.class);
    String other = "Other.run(Other.java:1)#write@0";
    List<AccessSite> own = SiteWeaver.of(plain).accesses();
    List<String> sites = List.of(other, own.get(0).name().toString(), own.get(1).name().toString());
    ClassCache cache = openCache();
    byte[] first = weave(Counting.class, new UnseenSites(sites, Set.of()), cache, false);

    assertThat(weave(Counting.class, new UnseenSites(sites, Set.of(other)), cache, false))
        .isEqualTo(first);
    assertThat(cache.hits()).isOne();
    assertThat(weave(Counting.class, new UnseenSites(sites, Set.of(sites.get(1))), cache, false))
        .isNotEqualTo(first);
    assertThat(weave(Counting.class, new UnseenSites(sites, Set.of()), cache, true))
        .isNotEqualTo(first);
    assertThat(cache.hits()).isOne();
  }

  static class Publishing {
    static Object shared;

    static void publish(Object value) {
      shared = value;
    }
  }

  static class LooksLikeABarrier {
    static void publish(Object value) {
      Publishing.shared = List.of(value, 0x7a5c);
    }
  }

  @Test
  void aCachedClassGetsNewSlotsUnlessItsOwnCodeCouldChange() throws IOException {
    UnseenSites none = new UnseenSites(List.of(), Set.of());
    ClassCache cache = openCache();
    byte[] publishing = weave(Publishing.class, none, cache, true);
    byte[] ambiguous = weave(LooksLikeABarrier.class, none, cache, true);

    assertThat(weave(Publishing.class, none, cache, true))
        .hasSameSizeAs(publishing)
        .isNotEqualTo(publishing);
    assertThat(weave(LooksLikeABarrier.class, none, cache, true)).isEqualTo(ambiguous);
    assertThat(cache.hits()).isEqualTo(2);
  }

  private ClassCache openCache() {
    return new ClassCache(new EntryFiles(directory.toFile(), EntryFiles.DEFAULT_LIMIT), "");
  }

  private static byte[] bytesOf(Class<?> type) throws IOException {
    try (InputStream in =
        type.getResourceAsStream("/" + type.getName().replace('.', '/') + ".class")) {
      return in.readAllBytes();
    }
  }

  private static byte[] weave(Class<?> type, UnseenSites sites, ClassCache cache, boolean escape)
      throws IOException {
    return new CaperTransformer(
            name -> name.startsWith("java/"),
            sites,
            cache,
            escape,
            null,
            new Coverage(),
            says -> {},
            null)
        .transform(
            type.getModule(),
            new Loader(),
            type.getName().replace('.', '/'),
            null,
            null,
            bytesOf(type));
  }

  private byte[] weaveSites(String name, byte[] plain, List<String> sites) {
    return new CaperTransformer(
            jdk -> false,
            new UnseenSites(sites, Set.of()),
            null,
            false,
            null,
            new Coverage(),
            says -> {},
            null)
        .transform(getClass().getModule(), new Loader(), name, null, null, plain);
  }

  /** The name of the hooks at accesses, which is in the constants of the class. */
  private static String hook(byte[] woven) {
    String constants = new String(woven, StandardCharsets.ISO_8859_1);
    boolean looks = constants.contains("\0\4look");
    assertThat(looks).isNotEqualTo(constants.contains("\0\6access"));
    return looks ? "look" : "access";
  }
}
