package dev.redflag.agent.mode.full;

import dev.redflag.agent.output.RunNotices;
import dev.redflag.analysis.run.Notice;
import dev.redflag.happensbefore.Row;
import dev.redflag.happensbefore.RuleSet;
import dev.redflag.happensbefore.RuleVersions;
import dev.redflag.instrument.cache.ClassCache;
import dev.redflag.instrument.classfile.CodeOrigin;
import dev.redflag.instrument.jdk.OwnRules;
import dev.redflag.instrument.jdk.RuleTargets;
import dev.redflag.text.Excerpt;
import dev.redflag.text.Spelling;
import java.io.IOException;
import java.io.InputStream;
import java.lang.instrument.Instrumentation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Reports, at the end of a run, the rules whose class does not exist and the rules for JDK classes
 * whose method does not exist. {@link OwnRules} checks the methods of other classes as they load.
 */
@NullMarked
final class IneffectiveRules implements Runnable {
  private final RuleSet all;
  private final RuleSet custom;
  private final OwnRules applied;
  private final Instrumentation instrumentation;
  private final @Nullable ClassCache cache;

  /**
   * Creates the check.
   *
   * @param all the built-in rules and the user's
   * @param custom the user's rules alone
   */
  IneffectiveRules(
      RuleSet all,
      RuleSet custom,
      OwnRules applied,
      Instrumentation instrumentation,
      @Nullable ClassCache cache) {
    this.cache = cache;
    this.all = all;
    this.custom = custom;
    this.applied = applied;
    this.instrumentation = instrumentation;
  }

  @Override
  public void run() {
    Set<String> loaded = new HashSet<>();
    for (Class<?> c : CodeOrigin.loadedClasses(instrumentation)) {
      loaded.add(c.getName());
    }
    if (cache == null || !custom.byClass().isEmpty()) {
      check(loaded);
      return;
    }
    StringBuilder fact = new StringBuilder("the built-in rules fit these classes:");
    for (String name : all.byClass().keySet()) {
      fact.append(' ').append(loaded.contains(name) ? name : "");
    }
    if (!cache.remembers(fact.toString()) && check(loaded)) {
      cache.remember(fact.toString());
    }
  }

  /** Reports the ineffective rules, and returns true if no built-in rule is among them. */
  private boolean check(Set<String> loaded) {
    Map<String, Module> jdkPackages = jdkPackages();
    Set<String> customFiles = new HashSet<>();
    for (Row row : custom.rows()) {
      customFiles.add(row.file());
    }
    List<RuleTargets.Missing> builtIn = new ArrayList<>();
    for (Map.Entry<String, List<Row>> rules : all.byClass().entrySet()) {
      String name = rules.getKey();
      Module module = jdkPackages.get(name.substring(0, Math.max(0, name.lastIndexOf('.'))));
      if (name.endsWith("*")) {
        continue;
      }
      for (RuleTargets.Missing missing : missing(rules.getValue(), module, loaded)) {
        if (customFiles.contains(missing.row().file())) {
          reportCustom(missing, loaded);
        } else if (module != null) { // A runtime image need not have every module.
          builtIn.add(missing);
        }
      }
    }
    return reportBuiltIn(builtIn);
  }

  private List<RuleTargets.Missing> missing(
      List<Row> rows, @Nullable Module module, Set<String> loaded) {
    Row first = rows.get(0);
    String file = first.internalName() + ".class";
    boolean isCustom = custom.byClass().containsKey(first.className());
    boolean isLoaded = loaded.contains(first.className());
    if (module == null) {
      boolean exists =
          !isCustom
              || isLoaded
              || applied.hasSeen(first.internalName())
              || ClassLoader.getSystemResource(file) != null;
      return exists ? List.of() : RuleTargets.missing(rows, null);
    }
    try (InputStream in = module.getResourceAsStream(file)) {
      if (in != null && !isLoaded && !isCustom) {
        return List.of(); // The methods of a class that never loaded did not affect this run.
      }
      return RuleTargets.missing(rows, in == null ? null : in.readAllBytes(), isCustom);
    } catch (IOException | IllegalArgumentException e) {
      return List.of(); // The coverage lists a class that cannot be read.
    }
  }

  private static Map<String, Module> jdkPackages() {
    Map<String, Module> packages = new HashMap<>();
    for (Module module : ModuleLayer.boot().modules()) {
      if (module.getName().startsWith("java.") || module.getName().startsWith("jdk.")) {
        for (String name : module.getPackages()) {
          packages.put(name, module);
        }
      }
    }
    return packages;
  }

  private static void reportCustom(RuleTargets.Missing missing, Set<String> loaded) {
    Row row = missing.row();
    if (missing.method() != null) {
      RunNotices.add(Notice.Kind.WARNING, missing.sentence());
      return;
    }
    RunNotices.add(
        Notice.Kind.UNUSED,
        row.place()
            + ": the rule had no effect, because the class "
            + Excerpt.of(row.className())
            + " was not loaded and is not on the class path.");
    // This is a notice of its own because other JVMs of the run have loaded other classes.
    String similar = Spelling.closest(row.className(), new TreeSet<>(loaded));
    if (similar != null) {
      RunNotices.add(Notice.Kind.UNUSED, row.place() + ": did you mean '" + similar + "'?");
    }
  }

  /** Returns true if there was nothing to report. */
  private static boolean reportBuiltIn(List<RuleTargets.Missing> all) {
    boolean fit = true;
    int feature = Runtime.version().feature();
    RuleVersions versions = RuleVersions.builtIn();
    for (RuleTargets.Missing missing : all) {
      if (versions.requires(missing.target(), feature, System.getProperty("os.name", ""))) {
        fit = false;
        RunNotices.add(
            Notice.Kind.WARNING,
            "a built-in rule does not fit JDK "
                + Runtime.version()
                + ", so false positives are possible: "
                + missing.sentence());
      }
    }
    return fit;
  }
}
