package dev.redflag.explore.program;

import dev.redflag.analysis.finding.Frames;
import java.io.File;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.jar.JarFile;
import java.util.jar.Manifest;

/** The part of this JVM's command that names what it runs. */
public final class MainCommand {
  private static final String COMMAND = System.getProperty("sun.java.command", "");
  private static final String CLASS_PATH = System.getProperty("java.class.path", "");
  private static final String SOURCE_LAUNCHER = "jdk.compiler/";

  private MainCommand() {}

  /**
   * Returns true unless the JVM runs a test runner or a module, whose tests are explored instead.
   */
  public static boolean mayBeProgram() throws IOException {
    String main = COMMAND.split(" ", 2)[0];
    if (isJar()) {
      try (JarFile jar = new JarFile(CLASS_PATH)) {
        Manifest manifest = jar.getManifest();
        main =
            String.valueOf(
                manifest == null ? null : manifest.getMainAttributes().getValue("Main-Class"));
      }
    }
    boolean module =
        System.getProperty("jdk.module.main") != null && !main.startsWith(SOURCE_LAUNCHER);
    return !module && !Frames.isTool(main);
  }

  private static boolean isJar() {
    return !CLASS_PATH.isEmpty()
        && (COMMAND + " ").startsWith(CLASS_PATH + " ")
        && new File(CLASS_PATH).isFile();
  }

  /** Returns the words that start the same program again. */
  static List<String> words(String mainClass, List<String> arguments) {
    List<String> words =
        new ArrayList<>(
            isJar()
                ? List.of("-jar", CLASS_PATH)
                : List.of("-cp", CLASS_PATH.isEmpty() ? "." : CLASS_PATH));
    if (COMMAND.startsWith(SOURCE_LAUNCHER)) {
      int end = COMMAND.length() - arguments.stream().mapToInt(word -> word.length() + 1).sum();
      int space = COMMAND.indexOf(' ');
      words.addAll(
          List.of(
              "-m",
              COMMAND.substring(0, space),
              COMMAND.substring(space + 1, Math.max(space + 1, end))));
    } else if (!isJar()) {
      words.add(mainClass);
    }
    words.addAll(arguments);
    return words;
  }
}
