package dev.redflag.agent.options;

import org.jspecify.annotations.NullMarked;

/** The ways in which a user starts Redflag with options. */
@NullMarked
public enum Frontend {
  /** The argument of {@code -javaagent}. */
  AGENT,
  /** The Maven plugin and the Gradle plugin. */
  PLUGIN,
  RUN,
  DEEP,
  EXPLORE,
  ATTACH
}
