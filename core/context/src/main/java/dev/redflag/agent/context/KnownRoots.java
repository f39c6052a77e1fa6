package dev.redflag.agent.context;

import dev.redflag.runtime.memory.DeclaredFields;
import dev.redflag.runtime.memory.Memory;
import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringTokenizer;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.stream.Collectors;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.jspecify.annotations.Nullable;

/**
 * The directories and jars from which this JVM may have read classes: those of its class path and
 * module path, and every jar that was seen open. Nothing is read before the first question.
 */
final class KnownRoots {
  /** Guarded by the class, like {@link #PACKAGES}. */
  private static final Set<File> ROOTS = new LinkedHashSet<>();

  /** The directories of each jar that hold classes; null for a root that is no file. */
  private static final Map<File, @Nullable Set<String>> PACKAGES = new HashMap<>();

  private KnownRoots() {}

  /** Returns the roots, those of the class path first and in its order. */
  static synchronized List<File> all() {
    if (ROOTS.isEmpty()) {
      addPath(System.getProperty("java.class.path", ""));
      addPath(System.getProperty("jdk.module.path", ""));
    }
    addOpenJars();
    return new ArrayList<>(ROOTS);
  }

  /** Returns true if a directory or jar has a class file with this relative path. */
  static boolean holdsFile(File root, String file) {
    Set<String> packages = packagesOf(root);
    if (packages == null) {
      return new File(root, file).isFile();
    } else if (!packages.contains(directoryOf(file))) {
      return false;
    }
    try (ZipFile jar = new ZipFile(root)) {
      return jar.getEntry(file) != null;
    } catch (IOException e) {
      return false;
    }
  }

  /** Returns true if a directory or jar has the package with this relative path. */
  static boolean holdsPackage(File root, String directory) {
    Set<String> packages = packagesOf(root);
    return packages == null
        ? new File(root, directory).isDirectory()
        : packages.contains(directory);
  }

  static String directoryOf(String file) {
    return file.substring(0, Math.max(0, file.lastIndexOf('/')));
  }

  private static synchronized @Nullable Set<String> packagesOf(File root) {
    if (!PACKAGES.containsKey(root)) {
      PACKAGES.put(root, root.isFile() ? readPackages(root) : null);
    }
    return PACKAGES.get(root);
  }

  private static Set<String> readPackages(File root) {
    try (ZipFile jar = new ZipFile(root)) {
      return jar.stream()
          .map(ZipEntry::getName)
          .filter(name -> name.endsWith(".class"))
          .map(KnownRoots::directoryOf)
          .collect(Collectors.toSet());
    } catch (IOException | IllegalArgumentException e) {
      return Set.of(); // No class loader can read it either.
    }
  }

  private static void addPath(String path) {
    for (StringTokenizer all = new StringTokenizer(path, File.pathSeparator);
        all.hasMoreTokens(); ) {
      add(new File(all.nextToken()).getAbsoluteFile());
    }
  }

  /** Build tools put a long class path into the manifest of an empty jar. */
  @SuppressWarnings("deprecation") // The JVM accepts entries that are not valid URIs.
  private static void add(File root) {
    if (!ROOTS.add(root) || !root.isFile()) {
      return;
    }
    try (JarFile jar = new JarFile(root, false)) {
      Manifest manifest = jar.getManifest();
      String path =
          manifest == null
              ? null
              : manifest.getMainAttributes().getValue(Attributes.Name.CLASS_PATH);
      for (StringTokenizer all = new StringTokenizer(path == null ? "" : path);
          all.hasMoreTokens(); ) {
        URL entry = new URL(root.toURI().toURL(), all.nextToken());
        if (entry.getProtocol().equals("file")) {
          add(CodeLocation.fileOf(entry));
        }
      }
    } catch (IOException e) {
      PACKAGES.put(root, Set.of()); // The JVM ignores such a jar too.
    }
  }

  /** A loader that defines a library's class from bytes usually still has the jar open. */
  private static void addOpenJars() {
    Class<?> source = Memory.jdkClassOrNull("java.util.zip.ZipFile$Source");
    if (source == null
        || !DeclaredFields.has(source, "files")
        || !(DeclaredFields.staticValue(source, "files") instanceof Map<?, ?> open)) {
      return;
    }
    Object[] keys;
    synchronized (open) {
      keys = open.keySet().toArray();
    }
    long offset =
        keys.length == 0 ? DeclaredFields.NONE : DeclaredFields.offset(keys[0].getClass(), "file");
    for (int i = 0; offset != DeclaredFields.NONE && i < keys.length; i++) {
      // A subclass of File is the program's code.
      if (Memory.U.getReference(keys[i], offset) instanceof File file
          && file.getClass() == File.class
          && file.getName().endsWith(".jar")) {
        ROOTS.add(file.getAbsoluteFile());
      }
    }
  }
}
