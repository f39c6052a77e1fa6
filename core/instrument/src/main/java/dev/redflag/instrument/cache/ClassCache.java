package dev.redflag.instrument.cache;

import dev.redflag.instrument.classfile.ClassContext;
import dev.redflag.instrument.config.ArrayMethods;
import dev.redflag.instrument.config.Coverage;
import dev.redflag.instrument.link.RelocatableClass;
import dev.redflag.runtime.jdk.arrays.LockedArrays;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Finds and stores instrumented classes. An entry is used only if instrumenting the class again
 * would give the same result. This class is thread-safe.
 */
public final class ClassCache {
  /** Threads load classes in varying order, so a class may have several valid results. */
  private static final int VARIANTS = 4;

  private final EntryFiles files;
  private final String configuration;
  private final AtomicLong hits = new AtomicLong();
  private final AtomicLong misses = new AtomicLong();

  /**
   * Creates a cache.
   *
   * @param configuration identifies the agent's build, the JDK and the options that affect all
   *     classes
   */
  public ClassCache(EntryFiles files, String configuration) {
    this.files = files;
    this.configuration = configuration;
  }

  /**
   * Returns the key of a class file.
   *
   * @param settings everything else that decides how this particular class is instrumented
   */
  public String key(String internalName, byte[] classFile, String settings) {
    return configuration + ' ' + settings + ' ' + internalName + ' ' + Checksums.of(classFile);
  }

  /** Returns the number of classes that were taken from the cache. */
  public long hits() {
    return hits.get();
  }

  /** Returns the number of classes that were not in the cache. */
  public long misses() {
    return misses.get();
  }

  /**
   * The result of a search for an application class.
   *
   * @param woven null on a miss
   * @param variant the variant that was found, or the one to write after a miss
   */
  public record Lookup(String key, int variant, @Nullable WovenClass woven) {}

  /** Searches for the instrumented form of an application class. */
  public Lookup find(String key, ClassContext context, ArrayMethods arrays) {
    int variant = 0;
    for (; variant < VARIANTS; variant++) {
      EntryReader in = open(key, variant);
      if (in == null) {
        break;
      }
      if (Dependencies.areUnchanged(in, context)) {
        hits.incrementAndGet();
        return new Lookup(key, variant, read(in, context, arrays));
      }
    }
    misses.incrementAndGet();
    return new Lookup(key, Math.min(variant, VARIANTS - 1), null);
  }

  private static WovenClass read(EntryReader in, ClassContext context, ArrayMethods arrays) {
    String unchecked = in.nullableString();
    List<Coverage.Lightened> lightened = new ArrayList<>();
    for (int left = in.number(); left > 0; left--) {
      lightened.add(new Coverage.Lightened(context.record().name, in.string(), in.string()));
    }
    List<Integer> hiddenUses = new ArrayList<>();
    for (int left = in.number(); left > 0; left--) {
      hiddenUses.add(in.number());
    }
    return new WovenClass(
        RelocatableFormat.read(in, context, arrays), unchecked, lightened, hiddenUses);
  }

  /** Stores an application class after a miss. It must not be linked yet. */
  public void store(Lookup miss, ClassContext context, WovenClass woven) {
    EntryWriter out = new EntryWriter().string(miss.key());
    Dependencies.write(out, context);
    out.string(woven.unchecked()).number(woven.lightened().size());
    for (Coverage.Lightened method : woven.lightened()) {
      out.string(method.method()).string(method.reason());
    }
    out.number(woven.hiddenUses().size());
    for (int rule : woven.hiddenUses()) {
      out.number(rule);
    }
    RelocatableFormat.write(out, woven.code());
    files.write(fileName(miss.key(), miss.variant()), out.toByteArray());
  }

  /** Returns the instrumented form of a JDK class that has rules, if it is cached. */
  public @Nullable RelocatableClass findJdk(String key, String className) {
    EntryReader in = open(key, 0);
    if (in == null) {
      misses.incrementAndGet();
      return null;
    }
    hits.incrementAndGet();
    if (in.flag()) {
      LockedArrays.add(className); // as the weaver would have done
    }
    return RelocatableFormat.read(in, null, ArrayMethods.NONE);
  }

  /** Stores a JDK class that has rules. It must not be linked yet. */
  public void storeJdk(String key, String className, RelocatableClass woven) {
    EntryWriter out = new EntryWriter().string(key).flag(LockedArrays.wasAdded(className));
    RelocatableFormat.write(out, woven);
    files.write(fileName(key, 0), out.toByteArray());
  }

  /** Returns an entry whose format is the caller's own, if it is cached. */
  public byte @Nullable [] findBytes(String key) {
    EntryReader in = open(key, 0);
    (in == null ? misses : hits).incrementAndGet();
    return in == null ? null : in.bytes();
  }

  /** Stores an entry that depends on nothing but its key. */
  public void storeBytes(String key, byte[] content) {
    files.write(fileName(key, 0), new EntryWriter().string(key).bytes(content).toByteArray());
  }

  /** Returns true if {@link #remember} was called with this text, in this configuration. */
  public boolean remembers(String fact) {
    return open(configuration + ' ' + Checksums.of(fact), 0) != null;
  }

  /** Stores that an expensive check has passed. The text must name all of the check's inputs. */
  public void remember(String fact) {
    String key = configuration + ' ' + Checksums.of(fact);
    files.write(fileName(key, 0), new EntryWriter().string(key).toByteArray());
  }

  private @Nullable EntryReader open(String key, int variant) {
    byte[] content = files.read(fileName(key, variant));
    EntryReader in = content == null ? null : new EntryReader(content);
    return in != null && key.equals(in.nullableString()) ? in : null;
  }

  private static String fileName(String key, int variant) {
    return Checksums.of(key) + '-' + variant;
  }
}
