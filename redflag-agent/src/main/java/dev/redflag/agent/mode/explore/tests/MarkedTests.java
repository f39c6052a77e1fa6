package dev.redflag.agent.mode.explore.tests;

import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.util.Collections;

/**
 * Finds out at start-up whether a test has {@code @Explore}. Scheduling points can only be inserted
 * while a class loads, and a JVM without such a test must not pay for them.
 */
public final class MarkedTests {
  private static final String PATH = "dev/redflag/junit/Explore";

  private MarkedTests() {}

  /** Returns true if a class in a directory of the class path mentions the annotation. */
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
      return false;
    } catch (IOException | URISyntaxException | SecurityException e) {
      return false;
    }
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
