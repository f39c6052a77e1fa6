package dev.redflag.agent.lifecycle;

import dev.redflag.runtime.thread.OwnPackages;
import java.io.File;
import java.io.FileOutputStream;
import java.io.IOException;
import java.lang.instrument.Instrumentation;
import java.nio.charset.StandardCharsets;
import java.util.List;
import jdk.internal.misc.VM;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * What HotSpot's compilers are told of our code (JEP 165): the first one calls hooks and does not
 * inline them, the second one leaves the weaver and the reports to the first. Nothing but speed
 * depends on it; see {@code docs/internals/decisions.md}.
 */
@NullMarked
public final class CompilerDirectives {
  private static final String DIRECTIVES =
      """
      [{match: ["dev/redflag/shaded/*.*", WEAVERS
                "dev/redflag/happensbefore/*.*", "dev/redflag/agent/transform/*.*",
                "dev/redflag/agent/context/*.*", "dev/redflag/agent/output/*.*",
                "dev/redflag/report/*.*", "dev/redflag/text/*.*",
                "dev/redflag/analysis/*.*", "dev/redflag/runtime/race/Values.*",
                "dev/redflag/runtime/race/Stacks.take"],
        c2: {Exclude: true}},
       {match: "*.*", c1: {inline: ["-java/redflag/Hook.*", "-java/redflag/FastHook.*",
                                    "-java/redflag/SiteHook.*"]}}]
      """;

  private static final String WITHOUT_C2 = "[{match: \"*.*\", c2: {Exclude: true}}]";

  /** Parts of the names of flags that choose the compilers, or tell them what to do. */
  private static final List<String> STEERING =
      List.of(
          "CompileCommand",
          "CompileOnly",
          ":Flags=",
          "CompilerDirectives",
          "CompilationMode",
          "-TieredCompilation",
          "TieredStopAtLevel",
          "JVMCI",
          "Graal");

  private CompilerDirectives() {}

  /**
   * Gives the directives, unless the user steers the compilers.
   *
   * @return why they were not given; null where they were
   */
  public static @Nullable String give(Instrumentation instrumentation) {
    StringBuilder weavers = new StringBuilder();
    for (String prefix : OwnPackages.weavers()) {
      weavers.append('"').append(prefix.replace('.', '/')).append("*.*\", ");
    }
    return give(instrumentation, DIRECTIVES.replace("WEAVERS", weavers));
  }

  /** Leaves all code to C1, unless the user steers the compilers. */
  public static void excludeC2(Instrumentation instrumentation) {
    give(instrumentation, WITHOUT_C2);
  }

  private static @Nullable String give(Instrumentation instrumentation, String directives) {
    String flag = steering(VM.getRuntimeArguments());
    if (flag != null) {
      return "the JVM was started with " + flag;
    }
    try {
      if (!DiagnosticCommands.open(instrumentation)) {
        return "the JVM is without the module jdk.management";
      }
      String answer = add(directives);
      return answer.contains("directives added") ? null : answer.strip();
    } catch (IOException | ReflectiveOperationException | RuntimeException | LinkageError e) {
      return (e.getCause() == null ? e : e.getCause()).toString();
    }
  }

  /** The first of the JVM's arguments that steers its compilers, or null. */
  private static @Nullable String steering(String @Nullable [] arguments) {
    for (int i = 0; arguments != null && i < arguments.length; i++) {
      for (String part : STEERING) {
        if (arguments[i].startsWith("-XX:") && arguments[i].contains(part)) {
          return arguments[i];
        }
      }
    }
    return null;
  }

  /** The JVM reads directives from a file alone. */
  private static String add(String directives) throws IOException, ReflectiveOperationException {
    // Not by createTempFile, which would set up the program's providers of security.
    // Not by Files either, whose channels take long to load.
    File file = new File(System.getProperty("java.io.tmpdir"), "redflag-" + System.nanoTime());
    if (!file.createNewFile()) {
      throw new IOException(file + " exists already");
    }
    try {
      try (FileOutputStream out = new FileOutputStream(file)) {
        out.write(directives.getBytes(StandardCharsets.UTF_8));
      }
      return DiagnosticCommands.execute("Compiler.directives_add \"" + file + "\"");
    } finally {
      file.delete();
    }
  }
}
