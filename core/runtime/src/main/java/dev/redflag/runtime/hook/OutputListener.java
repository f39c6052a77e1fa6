package dev.redflag.runtime.hook;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Learns of each attempt to reach a network address, a process, a file or a database. */
@NullMarked
public interface OutputListener {
  /**
   * Is called before the attempt, and may refuse it by throwing.
   *
   * @param target an address, a {@link ProcessBuilder} or a {@link ProcessHandle}
   * @param port the port of an address that has none of its own
   */
  void onOutput(String protocol, Object target, int port) throws Exception;

  /**
   * Is called before a method of the JDK opens, moves or deletes a file, and may refuse that by
   * throwing.
   *
   * @param file its name, {@code File} or {@code Path}
   * @param detail the method's next argument, if it has one
   */
  void onFile(String method, Object file, @Nullable Object detail) throws Exception;

  /** Is called before a driver or a pool prepares or executes an SQL statement. */
  void onStatement(String sql);
}
