package dev.redflag.agent.mode.explore.tests;

import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import jdk.internal.misc.VM;

/**
 * Finds out at start-up whether a test has {@code @Explore}. Scheduling points can only be inserted
 * while a class loads, and a JVM without such a test must not pay for them.
 */
public final class MarkedTests {
  private static final String PATH = "dev/redflag/junit/Explore";
  private static final String PATCH = "--patch-module=";

  private MarkedTests() {}

  /**
   * Returns true if a class in a directory of the class path or of a module patch mentions the
   * annotation.
   */
  public static boolean exist() {
    try {
      if (ClassLoader.getSystemResource(PATH + ".class") == null) {
        return false;
      }
      for (URL root : Collections.list(ClassLoader.getSystemResources(""))) {
        if (root.getProtocol().equals("file") && mentions(new File(root.toURI()), 0)) {
          return true;
        }
      }
      for (String directory : patchDirectories()) {
        if (mentions(new File(directory), 0)) {
          return true;
        }
      }
      return false;
    } catch (IOException | URISyntaxException | SecurityException e) {
      return false;
    }
  }

  /** Build tools add the test classes of a modular project to its module as a patch. */
  private static List<String> patchDirectories() {
    List<String> directories = new ArrayList<>();
    for (String argument : VM.getRuntimeArguments()) {
      if (argument.startsWith(PATCH)) {
        String path = argument.substring(argument.indexOf('=', PATCH.length()) + 1);
        Collections.addAll(directories, path.split(File.pathSeparator, -1));
      }
    }
    return directories;
  }

  private static boolean mentions(File file, int depth) throws IOException {
    if (file.getName().endsWith(".class") && file.isFile()) {
      try (InputStream in = new FileInputStream(file)) {
        return new String(in.readAllBytes(), StandardCharsets.ISO_8859_1)
            .contains("L" + PATH + ";");
      }
    }
    File[] children = depth < 32 ? file.listFiles() : null;
    for (int i = 0; children != null && i < children.length; i++) {
      if (mentions(children[i], depth + 1)) {
        return true;
      }
    }
    return false;
  }
}
