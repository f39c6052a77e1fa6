package dev.redflag.dist;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** A finished command, with its standard output and standard error in one log. */
record Execution(int status, String log) {
  static Execution of(Path directory, Map<String, String> environment, List<String> command)
      throws IOException {
    Path log = Files.createTempFile("redflag", ".log");
    ProcessBuilder builder = new ProcessBuilder(command).directory(directory.toFile());
    builder
        .environment()
        .keySet()
        .removeIf(name -> name.startsWith("REDFLAG_") || name.startsWith("MAVEN_"));
    builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
    builder.environment().put("LC_ALL", "C.UTF-8");
    builder.environment().putAll(environment);
    Process process = builder.redirectErrorStream(true).redirectOutput(log.toFile()).start();
    try {
      process.getOutputStream().close();
      boolean ended = process.waitFor(10, TimeUnit.MINUTES);
      String text = new String(Files.readAllBytes(log), StandardCharsets.UTF_8);
      assertThat(ended).as(text).isTrue();
      return new Execution(process.exitValue(), text);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException(e);
    } finally {
      process.descendants().forEach(ProcessHandle::destroyForcibly);
      process.destroyForcibly();
      Files.delete(log);
    }
  }

  /** Asserts that the command passed, and returns its log. */
  String passed() {
    assertThat(status).as(log).isZero();
    return log;
  }

  /** Asserts that the command failed, and returns its log. */
  String failed() {
    assertThat(status).as(log).isNotZero();
    return log;
  }

  /** Asserts the exit status, and returns the last line of the log. */
  String endedWith(int expected) {
    assertThat(status).as(log).isEqualTo(expected);
    return log.lines().reduce("", (before, line) -> line);
  }
}
