package dev.redflag.deep.agent;

import dev.redflag.analysis.finding.Frames;
import dev.redflag.runtime.thread.OwnPackages;
import dev.redflag.runtime.thread.Prefixes;
import dev.redflag.text.Glob;
import java.io.File;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * An action that leaves this JVM, the build directory and the local services, so that repeating it
 * is not known to be safe.
 *
 * @param kind {@code HOST}, {@code PROCESS} or {@code FILE}
 * @param target the host, the program or the file
 */
record OutsideEffect(TestLog.Kind kind, String target) {
  /** These talk to the build tool, attach an agent, or ask the system for its name. */
  private static final Prefixes HARMLESS_CALLERS =
      Prefixes.of(
          "org.apache.maven.surefire.",
          "org.gradle.",
          "net.bytebuddy.agent.",
          "org.jacoco.",
          "org.sqlite.util.",
          "com.sun.jna.NativeLibrary");

  /** These manage their own files: loggers, embedded databases and test tools. */
  private static final Prefixes FILE_OWNERS =
      Prefixes.of(
          "java.util.logging.",
          "ch.qos.logback.",
          "org.apache.log4j.",
          "org.apache.logging.",
          "org.jboss.logmanager.",
          "org.tinylog.",
          "org.h2.",
          "org.hsqldb.",
          "org.apache.derby.",
          "org.sqlite.",
          "com.sleepycat.",
          "org.mapdb.",
          "org.neo4j.",
          "net.jqwik.");

  /** Returns the effect of the current thread's change of a file, or null if it does not count. */
  static @Nullable OutsideEffect ofFile(Path file) {
    return (isCalledBy(FILE_OWNERS) || isCalledBy(HARMLESS_CALLERS))
        ? null
        : new OutsideEffect(TestLog.Kind.FILE, file.toString());
  }

  /**
   * Returns the effect of an attempt by the current thread, or null if it stays on this machine.
   *
   * @param allowedHosts the patterns of the hosts that count as local
   */
  static @Nullable OutsideEffect of(Object target, List<String> allowedHosts) {
    OutsideEffect effect = null;
    if (target instanceof ProcessBuilder process && !process.command().isEmpty()) {
      effect =
          new OutsideEffect(TestLog.Kind.PROCESS, new File(process.command().get(0)).getName());
    } else if (target instanceof InetSocketAddress socket) {
      effect = ofHost(socket.getHostString(), socket.getAddress(), allowedHosts);
    } else if (target instanceof InetAddress address) {
      // Unlike getHostName, this asks no name server.
      effect = ofHost(new InetSocketAddress(address, 0).getHostString(), address, allowedHosts);
    }
    return (effect == null || isCalledBy(HARMLESS_CALLERS)) ? null : effect;
  }

  private static @Nullable OutsideEffect ofHost(
      String name, @Nullable InetAddress address, List<String> allowedHosts) {
    if (address != null && (address.isLoopbackAddress() || address.isAnyLocalAddress())) {
      return null;
    }
    for (String allowed : allowedHosts) {
      String pattern = allowed.toLowerCase(Locale.ROOT);
      if (Glob.matches(pattern, name.toLowerCase(Locale.ROOT))
          || (address != null && Glob.matches(pattern, address.getHostAddress()))) {
        return null;
      }
    }
    return new OutsideEffect(TestLog.Kind.HOST, name);
  }

  private static boolean isCalledBy(Prefixes callers) {
    for (StackTraceElement frame : new Throwable().getStackTrace()) {
      String name = frame.getClassName();
      if (callers.match(name)) {
        return true;
      } else if (!Frames.isJdk(name) && !OwnPackages.contains(name)) {
        return false;
      }
    }
    return false;
  }
}
