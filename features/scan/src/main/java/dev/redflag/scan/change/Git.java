package dev.redflag.scan.change;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Runs the {@code git} command.
 *
 * @param scratch a private directory
 * @param environment further variables
 */
record Git(Path directory, Path scratch, Map<String, String> environment) {
  /** How a command has ended. */
  @SuppressWarnings("ArrayRecordComponent")
  record Reply(boolean isSuccess, byte[] bytes, String error) {
    String output() {
      return new String(bytes, StandardCharsets.UTF_8);
    }
  }

  /** Returns the output of a command that must succeed. */
  String require(String... arguments) throws IOException {
    return new String(bytes(arguments), StandardCharsets.UTF_8);
  }

  /** Returns the binary output of a command that must succeed. */
  byte[] bytes(String... arguments) throws IOException {
    Reply reply = run(arguments);
    if (!reply.isSuccess) {
      throw new IOException("git " + arguments[0] + " failed (" + reply.error + ")");
    }
    return reply.bytes;
  }

  Reply run(String... arguments) throws IOException {
    List<String> command =
        new ArrayList<>(
            List.of("git", "-c", "core.quotePath=false", "-c", "core.splitIndex=false"));
    command.addAll(List.of(arguments));
    Path errors = scratch.resolve("errors");
    ProcessBuilder builder =
        new ProcessBuilder(command).directory(directory.toFile()).redirectError(errors.toFile());
    builder.environment().remove("GIT_DIFF_OPTS");
    builder.environment().putAll(environment);
    Process process;
    try {
      process = builder.start();
    } catch (IOException e) {
      throw new IOException(
          "the option since needs the command git; install it, or add it to the PATH", e);
    }
    try {
      process.getOutputStream().close();
      byte[] output = process.getInputStream().readAllBytes();
      boolean isSuccess = process.waitFor() == 0;
      String error = new String(Files.readAllBytes(errors), StandardCharsets.UTF_8);
      return new Reply(isSuccess, output, error.lines().findFirst().orElse(""));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("git was interrupted");
    } finally {
      process.destroy();
    }
  }
}
