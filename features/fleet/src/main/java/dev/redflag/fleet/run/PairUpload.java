package dev.redflag.fleet.run;

import dev.redflag.fleet.ClassDigests;
import dev.redflag.fleet.Version;
import dev.redflag.fleet.store.Fleet;
import dev.redflag.pairs.HeldObjects;
import dev.redflag.pairs.SiteAnchors;
import dev.redflag.pairs.StaticPairs;
import dev.redflag.pairs.code.CodeSource;
import dev.redflag.pairs.file.Pairs;
import dev.redflag.text.FirstNames;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/** Runs the static analysis after the first run of a version, and sends its pairs to the store. */
@NullMarked
final class PairUpload {
  private final Fleet fleet;
  private final Version version;
  private final Set<String> loadedClasses;
  private final PrintStream err;

  PairUpload(Fleet fleet, Version version, Set<String> loadedClasses, PrintStream err) {
    this.fleet = fleet;
    this.version = version;
    this.loadedClasses = loadedClasses;
    this.err = err;
  }

  /** Analyzes the program of a command that starts with {@code executable}. Prints any failure. */
  void run(String executable, JavaCommand java) throws InterruptedException {
    try {
      if (java.isSource()) {
        analyzeSource(executable, java);
      } else if (java.main() == null) {
        printNoPairs("which is not a jar or module with a main class");
      } else {
        // The JVM also skips the class path entries that it cannot read.
        analyze(java.main(), ClassDigests.readable(java.classPath()));
      }
    } catch (IOException e) {
      err.println("redflag: cannot find the pairs in '" + version.program() + "' (" + e + ").");
    }
  }

  private void analyzeSource(String executable, JavaCommand java)
      throws IOException, InterruptedException {
    try (CompiledSource compiled = new CompiledSource()) {
      String main;
      try {
        main = compiled.compile(executable, java.compiling());
      } catch (IOException e) {
        printNoPairs("because its JDK has no javac; compile it first");
        return;
      }
      if (main == null) {
        printNoPairs("which javac does not compile by itself; compile it first");
        return;
      }
      List<Path> classPath = new ArrayList<>(ClassDigests.readable(java.classPath()));
      classPath.add(0, compiled.folder());
      analyze(main, classPath);
    }
  }

  private void analyze(String main, List<Path> classPath) throws IOException {
    try (CodeSource source = new CodeSource(classPath)) {
      StaticPairs.Result result =
          new StaticPairs(source, loadedClasses, progress -> {}).notingLocks().of(main);
      if (result == null) {
        printNoPairs("since no class '" + main + "' with a main method is on its class path");
        return;
      }
      Pairs pairs = HeldObjects.regroup(source, result.pairs(), result.calls());
      fleet.addStaticPairs(version, pairs, SiteAnchors.of(source, pairs));
      List<String> absent = result.absent();
      if (!absent.isEmpty()) {
        err.println(
            "redflag: "
                + String.format(Locale.ROOT, "%,d", absent.size())
                + (absent.size() == 1 ? " class that ran is" : " classes that ran are")
                + " not on the class path: "
                + FirstNames.of(absent)
                + ". The store has no pairs of accesses there.");
      }
    }
  }

  private void printNoPairs(String reason) {
    err.println("redflag: the store has no pairs of '" + version.program() + "', " + reason + ".");
  }
}
