package dev.redflag.production.datacollider;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/**
 * What it costs to retransform each class, in nanoseconds. The JVM discards the compiled code of
 * the class and of every method that has inlined it, and runs slower code until it has profiled and
 * compiled them again. That time is counted as lost, at the speed at which this JVM has compiled so
 * far.
 */
@NullMarked
final class ClassPrices {
  /** The price of a class without compiled code. */
  static final long COLD = 3_000_000;

  /** The assumed share of the program's optimized code that has inlined a running class. */
  private static final double INLINED = 0.03;

  /**
   * The size of one large caller. In a small program, a few callers have inlined everything, so all
   * classes together cost no more than one.
   */
  private static final long CALLER_BYTES = 16_000;

  /** The assumed share for a hot class, whose hooks will probably have to be removed again. */
  private static final double HOT = 0.25;

  /** Discarded code is slow for its compile time, and about as long again while it is profiled. */
  private static final int RECOVERY = 2;

  private static final double FLUSHED = 0.9;

  /** Bounds the rate in a JVM that has discarded most of what it ever compiled. */
  private static final double MAX_NANOS_PER_BYTE = 20_000;

  private static final List<String> JDK = List.of("java.", "jdk.", "sun.", "com.sun.");

  /** By class, the bytes that its last retransformation discarded. */
  private final Map<String, Long> measured = new HashMap<>();

  private final Predicate<String> isHot;

  private CodeCache cache = CodeCache.EMPTY;
  private long totalBytes;
  private long programBytes;
  private double nanosPerByte;

  ClassPrices(Predicate<String> isHot) {
    this.isHot = isHot;
  }

  /** Takes the state before a batch, with the time that the JVM has spent compiling. */
  void update(CodeCache now, long compilerNanos) {
    cache = now;

    totalBytes = now.bytes();
    programBytes =
        now.bytesByClass().entrySet().stream()
            .filter(entry -> !isJdk(entry.getKey()))
            .mapToLong(Map.Entry::getValue)
            .sum();
    nanosPerByte =
        RECOVERY * Math.min(MAX_NANOS_PER_BYTE, compilerNanos / (double) Math.max(1, now.effort()));
  }

  /** Returns the classes that have run often enough to be compiled. */
  Set<String> compiled() {
    return cache.bytesByClass().keySet();
  }

  static boolean isJdk(String className) {
    return JDK.stream().anyMatch(className::startsWith);
  }

  private boolean isExpensive(String className) {
    return bytes(className) > 0;
  }

  /** Returns the expected cost of retransforming classes in one batch. */
  long of(Collection<String> classes) {
    long bytes = Math.min(programBytes, classes.stream().mapToLong(this::bytes).sum());
    return classes.size() * COLD + (long) (bytes * nanosPerByte);
  }

  private long bytes(String className) {
    Long own = cache.bytesByClass().get(className);
    if (own == null) {
      return measured.getOrDefault(className, 0L);
    }
    long assumed = (long) (programBytes * (isHot.test(className) ? HOT : INLINED));
    return Math.max(own + Math.max(assumed, CALLER_BYTES), measured.getOrDefault(className, 0L));
  }

  /** Returns true if a batch has discarded nearly all optimized code. */
  boolean isFlushed(CodeCache after) {
    return cache.bytesMissingIn(after) > totalBytes * FLUSHED;
  }

  /** Returns the cost of the code that a batch has discarded, and corrects its classes' prices. */
  long learn(Collection<String> changed, CodeCache after) {
    long discarded = cache.bytesMissingIn(after);
    List<String> suspects = changed.stream().filter(this::isExpensive).toList();
    for (String className : suspects) {
      measured.merge(className, discarded / suspects.size(), Math::max);
    }
    return (long) (discarded * nanosPerByte);
  }
}
