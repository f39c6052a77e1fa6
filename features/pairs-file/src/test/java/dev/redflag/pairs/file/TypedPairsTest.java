package dev.redflag.pairs.file;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.runtime.site.SiteName;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Pairs as people save them. */
class TypedPairsTest {
  @TempDir Path directory;

  private Path save(String text, String charset) throws Exception {
    return Files.write(directory.resolve("typed"), text.getBytes(Charset.forName(charset)));
  }

  private static String untidy(String text) {
    return "\r\n\t" + text.replace("\n", " \u00a0\r\r\n\t");
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16", "x-UTF-16LE-BOM"})
  void encodingAndWhiteSpaceDoNotMatter(String charset) throws Exception {
    PairSite site = new PairSite(SiteName.parse("a.B.m(B.java:3)#write@4"), false);
    Pairs pairs = new Pairs("a.B", List.of(new PairGroup("a.B.n", List.of(site))));
    Path clean = directory.resolve("clean");
    PairsFile.write(pairs, clean);
    Path file = save(untidy(Files.readString(clean)), charset);
    assertThat(PairsFile.isOne(file)).isTrue();
    assertThat(PairsFile.read(file)).isEqualTo(pairs);
    Path seen = SeenSites.fileOf(clean);
    SeenSites added = SeenSites.add(seen, List.of(site.name().toString()));
    assertThat(SeenSites.read(save(untidy(Files.readString(seen)), charset))).isEqualTo(added);
  }
}
