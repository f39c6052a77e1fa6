package dev.redflag.benchmarks.drive.suites;

import dev.redflag.benchmarks.ResidentMemory;
import java.io.BufferedOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.commons.ClassRemapper;
import org.objectweb.asm.commons.SimpleRemapper;

/**
 * Times {@code redflag scan} on real classes and on ten renamed copies of them, beside SpotBugs.
 */
public final class ScanBench {
  private static final int CLASSES = 5_000;
  private static final int COPIES = 10;
  private static final int MAX_SECONDS = 15;
  private static final int MAX_MB = 1024;
  private static final int MAX_GROWTH = 15;
  private static final double MAX_RATIO = 1.3;

  /** SpotBugs is stopped when it has taken this many times as long as the scan. */
  private static final int PATIENCE = 5;

  private static final Pattern LIBRARIES =
      Pattern.compile("(h2|jackson|lucene|netty|reactor)-.*\\.jar");

  private record Cost(double seconds, long peakMb, boolean finished) {
    boolean keepsUpWith(Cost earlier) {
      return seconds <= MAX_RATIO * earlier.seconds && peakMb <= MAX_RATIO * earlier.peakMb;
    }

    @Override
    public String toString() {
      return String.format(
          Locale.ROOT,
          "%6.1f s %6d MB%s",
          seconds,
          peakMb,
          finished ? "" : "  stopped before its end");
    }
  }

  private ScanBench() {}

  /**
   * Prints the measurements, and returns 1 if one misses its target.
   *
   * @param earlier the command's jar of another build, which is measured too
   */
  public static int run(Path root, Optional<Path> earlier, PrintStream out)
      throws IOException, InterruptedException {
    Path module = root.resolve("redflag-benchmarks").toAbsolutePath();
    Path directory = module.resolve("target/scan");
    SuiteDirectory.download(module.resolve("src/suites/pom.xml"), "spotbugs", directory);
    Map<String, byte[]> classes = libraryClasses();
    String small = writeJar(classes, 1, directory);
    String large = writeJar(classes, COPIES, directory);
    List<String> scan = scanWith(root.resolve("redflag-cli/target/redflag-cli.jar"));
    Cost once = measure(scan, small, MAX_SECONDS * PATIENCE, directory);
    out.printf("scan     %6d classes %s%n", classes.size(), once);
    Cost tenfold = measure(scan, large, once.seconds * MAX_GROWTH, directory);
    out.printf("scan     %6d classes %s%n", classes.size() * COPIES, tenfold);
    boolean keepsUp = true;
    if (earlier.isPresent()) {
      Cost before = measure(scanWith(earlier.get()), small, MAX_SECONDS * PATIENCE, directory);
      Cost largeBefore =
          measure(scanWith(earlier.get()), large, before.seconds * MAX_GROWTH, directory);
      out.printf("earlier  %6d classes %s%n", classes.size(), before);
      out.printf("earlier  %6d classes %s%n", classes.size() * COPIES, largeBefore);
      keepsUp = once.keepsUpWith(before) && tenfold.keepsUpWith(largeBefore);
    }
    List<String> spotBugs =
        List.of(
            "-cp",
            directory.resolve("lib") + File.separator + "*",
            "edu.umd.cs.findbugs.FindBugs2");
    Cost other = measure(spotBugs, small, once.seconds * PATIENCE, directory);
    out.printf("SpotBugs %6d classes %s%n", classes.size(), other);
    return (once.seconds <= MAX_SECONDS
            && once.peakMb <= MAX_MB
            && keepsUp
            && tenfold.finished
            && once.seconds < other.seconds)
        ? 0
        : 1;
  }

  /** These are the flags of the script bin/redflag. */
  private static List<String> scanWith(Path command) {
    return List.of(
        "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-jar", command.toString(), "scan");
  }

  private static Map<String, byte[]> libraryClasses() throws IOException {
    Map<String, byte[]> classes = new LinkedHashMap<>();
    List<File> jars =
        Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
            .map(File::new)
            .filter(jar -> LIBRARIES.matcher(jar.getName()).matches())
            .sorted(Comparator.comparing(File::getName))
            .toList();
    for (File jar : jars) {
      try (ZipFile archive = new ZipFile(jar)) {
        for (ZipEntry entry : Collections.list(archive.entries())) {
          if (entry.getName().matches("[^-]+\\.class") && classes.size() < CLASSES) {
            classes.put(
                entry.getName().replace(".class", ""),
                archive.getInputStream(entry).readAllBytes());
          }
        }
      }
    }
    return classes;
  }

  private static String writeJar(Map<String, byte[]> classes, int copies, Path directory)
      throws IOException {
    Path jar = directory.resolve(copies + "x.jar");
    try (ZipOutputStream out =
        new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(jar)))) {
      for (int copy = 0; copy < copies; copy++) {
        String prefix = "copy" + copy + "/";
        SimpleRemapper names =
            new SimpleRemapper(
                Opcodes.ASM9,
                classes.keySet().stream().collect(Collectors.toMap(name -> name, prefix::concat)));
        for (Map.Entry<String, byte[]> type : classes.entrySet()) {
          ClassWriter renamed = new ClassWriter(0);
          new ClassReader(type.getValue()).accept(new ClassRemapper(renamed, names), 0);
          out.putNextEntry(new ZipEntry(prefix + type.getKey() + ".class"));
          out.write(renamed.toByteArray());
        }
      }
    }
    return jar.toString();
  }

  private static Cost measure(List<String> arguments, String jar, double limit, Path directory)
      throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(arguments);
    command.add(0, Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.add(jar);
    File log = directory.resolve("output.log").toFile();
    long start = System.nanoTime();
    Process process =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log).start();
    try {
      long peakKb = 0;
      while (!process.waitFor(20, TimeUnit.MILLISECONDS)
          && (System.nanoTime() - start) / 1e9 < limit) {
        peakKb = Math.max(peakKb, ResidentMemory.peakKb(process));
      }
      if (!process.isAlive() && process.exitValue() != 0) {
        throw new IOException(command + " failed; see " + log);
      }
      return new Cost((System.nanoTime() - start) / 1e9, peakKb / 1024, !process.isAlive());
    } finally {
      process.destroyForcibly();
    }
  }
}
