package dev.redflag.analysis.file;

import org.jspecify.annotations.NullMarked;

/** Runs a task if the JVM shuts down before this object is closed. */
@NullMarked
public final class ShutdownHook implements AutoCloseable {
  private final Thread thread;

  public ShutdownHook(String name, Runnable task) {
    thread = new Thread(task, name);
    Runtime.getRuntime().addShutdownHook(thread);
  }

  @Override
  public void close() {
    try {
      Runtime.getRuntime().removeShutdownHook(thread);
    } catch (IllegalStateException e) {
      // The JVM is shutting down, and the task runs.
    }
  }
}
