package dev.redflag.production.datacollider;

import dev.redflag.agent.lifecycle.DiagnosticCommands;
import dev.redflag.runtime.thread.OwnPackages;
import java.lang.instrument.Instrumentation;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/**
 * A snapshot of the JVM's compiled methods. Optimized code is that of the last tier, which is
 * expensive to replace.
 *
 * @param bytesByClass the size of the optimized code of each class that has any compiled method. A
 *     method counts once, however many loaders have its class.
 * @param bytesById the size of each optimized method, by its compilation id
 * @param effort the size of optimized code that takes as long to compile as all the code in the
 *     cache
 */
@NullMarked
record CodeCache(Map<String, Long> bytesByClass, Map<Integer, Long> bytesById, long effort) {
  static final CodeCache EMPTY = new CodeCache(Map.of(), Map.of(), 0);

  private static final int HEX = 16;

  /** The profiling tiers produce a byte of code about this many times faster than the last tier. */
  private static final int PROFILING_SPEED = 10;

  /** Returns a source of snapshots. They are empty if the JVM does not list its code. */
  static Supplier<CodeCache> of(Instrumentation instrumentation) {
    boolean available = DiagnosticCommands.open(instrumentation);
    return () -> {
      try {
        return available ? parse(DiagnosticCommands.execute("Compiler.codelist")) : EMPTY;
      } catch (ReflectiveOperationException | RuntimeException | LinkageError e) {
        return EMPTY;
      }
    };
  }

  /** Parses lines of the form {@code ID TIER STATE a.B.method()V [0xHEADER, 0xBEGIN - 0xEND]}. */
  static CodeCache parse(String list) {
    Map<String, Long> byClass = new HashMap<>();
    Map<Integer, Long> byId = new HashMap<>();
    Set<String> signatures = new HashSet<>();
    long effort = 0;
    for (int from = 0, end; (end = list.indexOf("]\n", from)) >= 0; from = end + 2) {
      int tier = list.indexOf(' ', from) + 1;
      int dash = list.lastIndexOf(" - 0x", end);
      int begin = list.lastIndexOf("0x", dash) + "0x".length();
      long bytes =
          Long.parseUnsignedLong(list, dash + " - 0x".length(), end, HEX)
              - Long.parseUnsignedLong(list, begin, dash, HEX);
      boolean optimized = list.charAt(tier) == '4' || list.charAt(tier) == '1';
      effort += optimized ? bytes : bytes / PROFILING_SPEED;
      if (!list.startsWith(" 0 ", tier + 1)) {
        continue; // It is no longer in use.
      }
      int method = list.lastIndexOf('.', list.indexOf('(', tier));
      String className = list.substring(tier + "4 0 ".length(), method);
      if (OwnPackages.contains(className)) {
        continue;
      }
      boolean counts = false;
      if (optimized) {
        byId.put(Integer.valueOf(list.substring(from, tier - 1)), bytes);
        counts = signatures.add(list.substring(tier, list.indexOf(" [0x", method)));
      }
      byClass.merge(className, counts ? bytes : 0, Long::sum);
    }
    return new CodeCache(byClass, byId, effort);
  }

  /** Returns the size of all optimized code. */
  long bytes() {
    return bytesMissingIn(EMPTY);
  }

  /** Returns the size of the optimized code that a later snapshot no longer has. */
  long bytesMissingIn(CodeCache later) {
    long bytes = 0;
    for (Map.Entry<Integer, Long> method : bytesById.entrySet()) {
      bytes += later.bytesById.containsKey(method.getKey()) ? 0 : method.getValue();
    }
    return bytes;
  }
}
