package dev.redflag.report.text;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** How the tool that the user has run spells the options of twins. */
@NullMarked
enum OptionStyle {
  MAVEN("dev/redflag/maven/ScanMojo.class", "-Dredflag.twins", "-Dredflag.threadSafe="),
  GRADLE("dev/redflag/gradle/ScanTask.class", "-Predflag.twins", "-Predflag.threadSafe="),
  COMMAND("dev/redflag/cli/Main.class", "redflag run --twins", "--thread-safe="),
  AGENT(null, "the agent's option twins", "thread-safe=");

  /** Each tool has its own copy of the reports, so the classes beside them identify it. */
  static final OptionStyle CURRENT = detect();

  private final @Nullable String marker;
  final String twins;
  private final String threadSafe;

  OptionStyle(@Nullable String marker, String twins, String threadSafe) {
    this.marker = marker;
    this.twins = twins;
    this.threadSafe = threadSafe;
  }

  private static OptionStyle detect() {
    for (OptionStyle style : values()) {
      if (style.marker != null && OptionStyle.class.getResource('/' + style.marker) != null) {
        return style;
      }
    }
    return AGENT;
  }

  /** Returns the option that declares classes as thread-safe. */
  String threadSafe(String classes) {
    return threadSafe + classes;
  }
}
