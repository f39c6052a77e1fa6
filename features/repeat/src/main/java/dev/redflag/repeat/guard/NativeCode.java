package dev.redflag.repeat.guard;

import dev.redflag.agent.context.CallStack;
import dev.redflag.analysis.finding.Frames;
import dev.redflag.runtime.thread.OwnPackages;
import dev.redflag.runtime.thread.Prefixes;
import java.util.List;
import java.util.regex.Pattern;

/** The native code whose effects are known. */
final class NativeCode {
  /** Parts of the names of the classes that use it, since other libraries relocate some. */
  private static final List<String> LIBRARIES =
      List.of(
          // These report their files, sockets and functions to the guard.
          "org.sqlite.",
          "org.duckdb.",
          "org.rocksdb.",
          "netty.util.internal.",
          "com.sun.jna.",
          // These compress or encrypt memory.
          "org.xerial.snappy.",
          "com.github.luben.zstd.",
          "net.jpountz.",
          "brotli4j.",
          "io.airlift.compress.",
          "org.conscrypt.",
          "com.amazon.corretto.crypto.",
          // These use the terminal, ask about the system, attach an agent or talk to Docker.
          "org.fusesource.jansi.",
          "org.jline.",
          "oshi.",
          "net.bytebuddy.agent.",
          "com.github.dockerjava.");

  /** The functions of the C library that only compute, use memory, print or ask. */
  private static final Pattern FUNCTIONS =
      Pattern.compile(
          "[lf]?abs|ato[ilf]|a?(sin|cos|tan)h?|atan2|sqrt|pow|exp|log(10)?|floor|ceil|s?rand"
              + "|str(n?len|n?cmp|n?cpy|chr|error)|to(upper|lower)|mem(cpy|set|cmp|move)"
              + "|[mc]alloc|realloc|free|qsort|bsearch|(sn?)?printf|puts|(posix_)?[mf]advise"
              + "|get(p?pid|e?[ug]id|env|hostname|pagesize|cwd|rusage|rlimit|timeofday)"
              + "|time|clock_gettime|sysconf|uname|isatty");

  /** These lie between a lookup and the class that asks for it. */
  private static final Prefixes LINKERS =
      Prefixes.of(
          "java.lang.",
          "java.util.",
          "jdk.internal.foreign.",
          "jdk.internal.reflect.",
          "jdk.proxy",
          "com.sun.proxy.",
          "com.sun.jna.");

  private NativeCode() {}

  /** Returns true if the effects of all native code that a class uses are known. */
  static boolean isKnown(String className) {
    return Frames.isJdk(className) || LIBRARIES.stream().anyMatch(className::contains);
  }

  static boolean isKnownFunction(String name) {
    return FUNCTIONS.matcher(name).matches();
  }

  /** Returns the class for which the current thread looks up a library or a function. */
  static String user() {
    return CallStack.trace().stream()
        .map(StackTraceElement::getClassName)
        .filter(name -> !LINKERS.match(name) && !OwnPackages.contains(name))
        .findFirst()
        .orElse("unknown");
  }
}
