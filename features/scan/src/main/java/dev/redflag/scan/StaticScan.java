package dev.redflag.scan;

import dev.redflag.analysis.finding.Candidate;
import dev.redflag.analysis.run.Coverage;
import dev.redflag.analysis.run.Notice;
import dev.redflag.analysis.run.Run;
import dev.redflag.analysis.run.Tool;
import dev.redflag.analysis.scan.BaseCode;
import dev.redflag.analysis.scan.Change;
import dev.redflag.analysis.scan.Scan;
import dev.redflag.analysis.suppress.Suppressions;
import dev.redflag.happensbefore.HiddenState;
import dev.redflag.instrument.classfile.ClassFiles;
import dev.redflag.instrument.config.NamePattern;
import dev.redflag.instrument.effects.CodeStep;
import dev.redflag.instrument.effects.Sources;
import dev.redflag.scan.change.Diff;
import dev.redflag.scan.code.CheckedNames;
import dev.redflag.scan.code.ClassInputs;
import dev.redflag.scan.code.ScannedClass;
import dev.redflag.scan.code.ScannedCode;
import dev.redflag.scan.code.ScannedField;
import dev.redflag.scan.code.ScannedMethod;
import dev.redflag.text.FirstNames;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.objectweb.asm.Opcodes;

/** Lists the candidates in compiled code. It loads and runs none of that code. */
public final class StaticScan {
  /**
   * Each further candidate of one class ranks lower, so that no class fills the top of the list.
   */
  private static final double REPETITION = 0.7;

  private interface Reader {
    ScannedCode read(List<Path> paths) throws IOException;
  }

  private StaticScan() {}

  /**
   * Scans class directories and jars as one program.
   *
   * @return a run without findings, whose coverage has the scan
   * @throws IOException if nothing could be scanned; its message is a clause for the user
   */
  public static Run run(ScanRequest request, Suppressions suppressions, String version)
      throws IOException {
    NamePattern declared = NamePattern.of(request.threadSafe());
    Tool tool = new Tool(version, "scan", System.getProperty("java.vm.version"));
    Run run;
    try (URLClassLoader libraries = loaderOf(request.classPath())) {
      Reader reader =
          paths ->
              ClassInputs.read(
                  paths,
                  new CheckedNames(request.includes(), request.excludes()),
                  request.classPath().isEmpty()
                      ? path -> null
                      : new ClassFiles.OfLoader(libraries));
      Diff diff = request.diff();
      BaseCode base =
          diff == null
              ? BaseCode.UNCHANGED
              : diff.baseOf(
                  request.paths(), request.classPath(), Path.of(System.getProperty("java.home")));
      run =
          new Run(tool, List.of(), Coverage.NONE)
              .withScan(scan(reader, request, base, declared, suppressions));
      String warning = base.warning();
      run = warning == null ? run : run.withNotice(Notice.Kind.WARNING, warning);
    } catch (OutOfMemoryError e) {
      throw new IOException(
          "the scan ran out of memory; raise the JVM's -Xmx, or scan fewer classes at once", e);
    }
    for (String pattern : declared.unmatched()) {
      run =
          run.withNotice(
              Notice.Kind.WARNING,
              "the thread-safe pattern '" + pattern + "' matches no scanned class.");
    }
    return run;
  }

  /** Returns a loader that serves only to find files. */
  private static URLClassLoader loaderOf(List<Path> classPath) throws IOException {
    URL[] urls = new URL[classPath.size()];
    for (int i = 0; i < urls.length; i++) {
      urls[i] = classPath.get(i).toUri().toURL();
    }
    return new URLClassLoader(urls, null);
  }

  private static Scan scan(
      Reader reader,
      ScanRequest request,
      BaseCode base,
      NamePattern declared,
      Suppressions suppressions)
      throws IOException {
    ScannedCode code = reader.read(request.paths());
    if (code.classes().isEmpty()) {
      throw new IOException(
          "the scan read no class; "
              + (code.skipped().isEmpty()
                  ? "it needs compiled classes, in directories or jars"
                  : "it skipped " + FirstNames.of(code.skipped())));
    }
    int checked = (int) code.classes().stream().filter(type -> type.isChecked).count();
    if (checked == 0) {
      throw new IOException("the options includes and excludes leave no class to scan");
    }
    CodeWalk walk = new CodeWalk(code, declared);
    List<String> limited = walk.run();
    Suppressions known = suppressions.knowing(code::annotationsOf);
    Change change = base.change();
    Scan all =
        new Scan(
                checked,
                List.copyOf(byVariable(walk, change, change.fields()).values()),
                code.skipped(),
                limited)
            .map(candidate -> candidate.withSuppression(known.coveringId(candidate)));
    Diff diff = request.diff();
    if (diff == null) {
      return all;
    }
    Predicate<Candidate> isNew =
        base.obstacle() == null ? absentFrom(base, reader, request, declared) : change::touches;
    List<Candidate> listed = new ArrayList<>(all.candidates().stream().filter(isNew).toList());
    LostGuards.ofUnnamedLocks(code, change, listed)
        .forEach(each -> listed.add(each.withSuppression(known.coveringId(each))));
    List<String> older =
        all.likely().stream()
            .filter(candidate -> base.obstacle() == null)
            .map(Candidate::variable)
            .filter(variable -> listed.stream().noneMatch(each -> each.variable().equals(variable)))
            .toList();
    return new Scan(
        checked,
        listed,
        code.skipped(),
        limited,
        new Scan.Since(diff.revision(), change, ChangedWriters.in(walk, change), older));
  }

  /** Scans the base, and returns the test of whether it lacks a candidate. */
  private static Predicate<Candidate> absentFrom(
      BaseCode base, Reader reader, ScanRequest request, NamePattern declared) throws IOException {
    if (base.copies().isEmpty()) {
      return candidate -> false;
    }
    CodeWalk walk =
        new CodeWalk(
            reader.read(
                request.paths().stream()
                    .map(path -> base.copies().getOrDefault(path, path))
                    .toList()),
            declared);
    walk.run();
    Map<String, Candidate> past = byVariable(walk, base.change(), Set.of());
    return candidate -> {
      Candidate old = past.get(candidate.variable());
      return old == null
          || (base.change().touches(candidate)
              && (old.pattern() != candidate.pattern()
                  || (candidate.isLikely() && !old.isLikely())))
          || base.change().lostGuards().stream()
              .anyMatch(guard -> guard.members().equals(Set.of(candidate.variable())));
    };
  }

  /**
   * Returns all candidates.
   *
   * @param fields the fields that the change has declared or initialized anew in this code
   */
  private static Map<String, Candidate> byVariable(
      CodeWalk walk, Change change, Set<String> fields) {
    Map<String, Candidate> byVariable = new LinkedHashMap<>();
    for (Candidate candidate : candidates(walk)) {
      byVariable.put(candidate.variable(), candidate);
    }
    HiddenCaches.in(walk, fields)
        .forEach(
            cache ->
                byVariable.merge(
                    cache.variable(),
                    cache,
                    (other, hidden) -> (hidden.isLikely() && !other.isLikely()) ? hidden : other));
    LostGuards.in(walk.code, change, fields)
        .forEach(each -> byVariable.putIfAbsent(each.variable(), each));
    return byVariable;
  }

  /** Keeps the worst conflict of each field, and of all that lies behind the same two fields. */
  static List<Candidate> candidates(CodeWalk walk) {
    List<Conflict> conflicts = new ArrayList<>();
    Set<ObjectPath> forOneThread = walk.log.mostlyUnguarded();
    walk.log.accesses.forEach(
        (variable, accesses) -> {
          ObjectPath path = variable.path();
          new ConflictRules(walk, variable, accesses)
              .worstConflict(!path.isKnownShared && forOneThread.contains(path.root))
              .ifPresent(conflicts::add);
        });
    conflicts.sort(
        Comparator.comparingInt(Conflict::score).thenComparingInt(Conflict::clarity).reversed());
    HiddenState ofCompilers = HiddenState.ofTools();
    Set<List<ScannedField>> starts = new HashSet<>();
    Map<ScannedField, Candidate> candidates = new LinkedHashMap<>();
    Set<ScannedMethod> repeated = new HashSet<>();
    Map<ScannedClass, Integer> perClass = new HashMap<>();
    for (Conflict conflict : conflicts) {
      ObjectPath path = conflict.variable().path();
      boolean isFirst = starts.add(path.fields.subList(0, Math.min(2, path.fields.size())));
      if (isFirst
          && isNewProblem(conflict, repeated)
          && path.fields.stream()
              .noneMatch(
                  field ->
                      field.is(Opcodes.ACC_SYNTHETIC)
                          || ofCompilers.hidesField(field.owner.toString(), field.name))) {
        candidates.computeIfAbsent(
            path.last(),
            key ->
                conflict.describe(
                    walk,
                    0.5
                        + 0.5
                            * Math.pow(
                                REPETITION, perClass.merge(path.rootClass, 1, Integer::sum) - 1)));
      }
    }
    List<Candidate> all = new ArrayList<>(StoredCounters.in(walk));
    Set<String> stored = all.stream().map(Candidate::variable).collect(Collectors.toSet());
    candidates.values().stream().filter(one -> !stored.contains(one.variable())).forEach(all::add);
    return all;
  }

  /** A method that clears or describes ten fields beside a task is one problem. */
  private static boolean isNewProblem(Conflict conflict, Set<ScannedMethod> repeated) {
    CallTrace write = conflict.write().trace();
    if (conflict.other().isDiagnostic()) {
      return repeated.add(conflict.other().trace().entry());
    }
    return !conflict.involvesTask()
        || write.step().kind() != CodeStep.Kind.WRITE
        || !write.step().stored().ids().equals(List.of(Sources.NULL))
        || repeated.add(write.method());
  }
}
