package dev.redflag.explore.runtime.hook;

/** Lets the agent run a program many times, where a launcher would run it once. */
public interface Takeover {
  /** Returns true if the class that a launcher is about to run will be explored instead. */
  boolean claimsMainClass(Class<?> mainClass);

  /** Explores the claimed main class, or runs the tests of a worker JVM. */
  void runMain(String[] arguments);
}
