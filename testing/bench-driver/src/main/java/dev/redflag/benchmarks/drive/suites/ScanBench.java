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
  private static final int ROUNDS = 3;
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

    String ratioTo(Cost earlier) {
      return String.format(
          Locale.ROOT,
          "%6.2f   %6.2f",
          seconds / earlier.seconds,
          (double) peakMb / earlier.peakMb);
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
    Path module = root.resolve("testing/benchmarks").toAbsolutePath();
    Path directory = module.resolve("target/scan");
    SuiteDirectory.download(module.resolve("src/suites/pom.xml"), "spotbugs", directory);
    Map<String, byte[]> classes = libraryClasses();
    String small = writeJar(classes, 1, directory);
    String large = writeJar(classes, COPIES, directory);
    List<List<String>> scans =
        Stream.concat(
                Stream.of(root.resolve("redflag-cli/target/redflag-cli.jar")), earlier.stream())
            .map(ScanBench::scanWith)
            .toList();
    List<Cost> smallCosts = measureInTurn(scans, small, directory);
    Cost once = smallCosts.get(0);
    out.printf("scan     %6d classes %s%n", classes.size(), once);
    Cost tenfold = measure(scans.get(0), large, once.seconds * MAX_GROWTH, directory);
    out.printf("scan     %6d classes %s%n", classes.size() * COPIES, tenfold);
    boolean keepsUp = true;
    if (earlier.isPresent()) {
      Cost before = smallCosts.get(1);
      Cost largeBefore = measure(scans.get(1), large, before.seconds * MAX_GROWTH, directory);
      out.printf("earlier  %6d classes %s%n", classes.size(), before);
      out.printf("earlier  %6d classes %s%n", classes.size() * COPIES, largeBefore);
      out.printf("ratio    %6d classes %s%n", classes.size(), once.ratioTo(before));
      out.printf(
          "ratio    %6d classes %s%n", classes.size() * COPIES, tenfold.ratioTo(largeBefore));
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

  /** Returns the run with the median time of each command. Taking turns evens out other load. */
  private static List<Cost> measureInTurn(List<List<String>> commands, String jar, Path directory)
      throws IOException, InterruptedException {
    Cost[][] runs = new Cost[commands.size()][ROUNDS];
    for (int round = 0; round < ROUNDS; round++) {
      for (int i = 0; i < runs.length; i++) {
        runs[i][round] = measure(commands.get(i), jar, MAX_SECONDS * PATIENCE, directory);
      }
    }
    Comparator<Cost> byTime = Comparator.comparingDouble(Cost::seconds);
    return Stream.of(runs)
        .map(costs -> Stream.of(costs).sorted(byTime).toList().get(ROUNDS / 2))
        .toList();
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
