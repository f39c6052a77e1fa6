package dev.redflag.agent.context;

import dev.redflag.agent.context.HolderSearch.Holder;
import dev.redflag.agent.options.ReportingOptions;
import dev.redflag.analysis.finding.AccessContext;
import dev.redflag.analysis.finding.Advice;
import dev.redflag.analysis.finding.Finding;
import dev.redflag.analysis.finding.FindingAccess;
import dev.redflag.analysis.finding.FindingContext;
import dev.redflag.analysis.finding.FindingContext.Origin;
import dev.redflag.analysis.finding.FindingContext.SharedObject;
import dev.redflag.analysis.finding.Findings;
import dev.redflag.analysis.finding.NormalizedNames;
import dev.redflag.runtime.race.RaceRecord;
import dev.redflag.runtime.race.SharedPath;
import dev.redflag.runtime.thread.CallChain;
import dev.redflag.runtime.thread.TestCase;
import dev.redflag.runtime.thread.Work;
import dev.redflag.runtime.work.Attribution;
import java.lang.instrument.Instrumentation;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Adds its context to a finding. Safe for use by several threads. */
public final class FindingContexts {
  private final ProgramClasses classes;
  private final LibraryMisuse misuse;
  private final JdkMisuse jdkMisuse;
  private final Causes causes;

  /** The names given to arrays and JDK objects, by identity hash. */
  private final Map<Integer, SharedObject> objects = new HashMap<>();

  /** Prepares to classify findings, with what the options say about the project's code. */
  public FindingContexts(Instrumentation instrumentation, ReportingOptions options) {
    classes = new ProgramClasses(instrumentation, options.layout().outputs());
    misuse = new LibraryMisuse(classes);
    jdkMisuse = new JdkMisuse(classes);
    causes = new Causes(classes);
  }

  /**
   * Returns the finding of a record, with its context. If the program's classes cannot be examined,
   * the finding counts as the project's.
   */
  public synchronized Finding findingOf(RaceRecord record) {
    return withRoot(record, classify(withDoubtOfFrozenArray(record)));
  }

  private RaceRecord withDoubtOfFrozenArray(RaceRecord record) {
    try {
      classes.expire();
      String doubt = new FrozenArrays(new ProgramCode(classes::classFile)).doubt(record);
      return doubt == null ? record : record.withDoubt(doubt);
    } catch (RuntimeException | LinkageError | StackOverflowError e) {
      return record;
    }
  }

  private Finding classify(RaceRecord record) {
    Finding finding = Findings.of(record, 0);
    Attribution attribution = record.attribution();
    List<String> tests = attribution.tests().stream().map(TestCase::name).toList();
    try {
      classes.expire();
      AccessPath current = new AccessPath(classes, record, record.current());
      AccessPath sampled = new AccessPath(classes, record, record.earlier());
      AccessPath earlier = sampled.withoutSample();
      return withScope(
          finding.withContext(
              contextOf(finding, record, current, earlier, sampled)
                  .withTests(tests)
                  .withEvidence(finding.context().evidence()),
              contextOf(finding.current(), current, attribution.current(), attribution),
              contextOf(finding.earlier(), earlier, attribution.earlier(), attribution)));
    } catch (RuntimeException | LinkageError | StackOverflowError e) {
      return finding.withContext(finding.context().withTests(tests));
    }
  }

  /**
   * Returns the finding to report for a result of {@link #findingOf}. All races inside one object
   * of a JDK library become one finding, and so do those on the generated state of one class. It
   * gets a fix for its cause, if that is recognized.
   */
  public synchronized Finding attribute(RaceRecord record, Finding finding) {
    try {
      Finding explained = causes.explain(record, withScope(jdkMisuse.attribute(record, finding)));
      explained = NamedDeadlock.of(explained, new LockFields(new ProgramCode(classes::classFile)));
      return new UserNames(classes)
          .apply(new GeneratedState(classes).attribute(record, withRoot(record, explained)));
    } catch (RuntimeException | LinkageError | StackOverflowError e) {
      return finding;
    }
  }

  /** Adds the path of a race between twins, and the advice for its root. */
  private Finding withRoot(RaceRecord record, Finding finding) {
    SharedPath path = record.sharedPath();
    if (path == null) {
      return finding;
    }
    FindingContext context = finding.context().withSharedThrough(path.fields(), path.narrowest());
    boolean inEnum =
        Stream.of(path.root(), path.narrowest())
            .anyMatch(field -> classes.isEnum(field.substring(0, field.lastIndexOf('.'))));
    return finding.withContext(
        context.fix() == null ? context.withFix(Advice.ofRoot(finding, path, inEnum)) : context);
  }

  /** The sampled path of the earlier access only helps to name an object, and decides nothing. */
  private FindingContext contextOf(
      Finding finding,
      RaceRecord record,
      AccessPath current,
      AccessPath earlier,
      AccessPath sampled) {
    String module = current.module() == null ? earlier.module() : current.module();
    String jar = current.jar() == null ? earlier.jar() : current.jar();
    String doubt = finding.context().doubt();
    if (jar == null || current.isInProject() || earlier.isInProject() || isProjectField(finding)) {
      return new FindingContext(
          Origin.PROJECT,
          null,
          module,
          List.of(),
          objectOf(finding, record, current, sampled),
          doubt);
    }
    for (AccessPath path : List.of(current, earlier)) {
      if (finding.kind().isRace() && !isField(finding) && path.worksOnObjectOfProject()) {
        AccessPath other =
            path.equals(current) && earlier.worksOnObjectOfProject() ? earlier : path;
        SharedObject passed = passedObjectOf(finding.variable(), path, other);
        SharedObject object = new SharedObject(finding.variable(), passed.place(), passed.held());
        return new FindingContext(Origin.PROJECT, path.jar(), module, List.of(), object, doubt);
      }
    }
    if (finding.kind().isRace() && misuse.explains(finding, current, earlier, record)) {
      SharedObject object = libraryObjectOf(finding, current, earlier);
      return new FindingContext(Origin.PROJECT, jar, module, List.of(), object, doubt)
          .withFix(Advice.ofLibraryObject(object.type(), misuse.isDeclaredUnsafe(current)));
    }
    return new FindingContext(
        Origin.DEPENDENCY,
        jar,
        module,
        List.of(),
        objectOf(finding, record, current, sampled),
        doubt);
  }

  /**
   * Marks a race whose variable and accesses are all in test code. An object counts as test code
   * unless a field of other code holds it, and an access inside a library counts as its caller's.
   */
  private Finding withScope(Finding finding) {
    FindingContext context = finding.context();
    String variable =
        (isField(finding) && context.object() == null) ? finding.variable() : context.holder();
    boolean test =
        finding.kind().isRace()
            && context.origin() == Origin.PROJECT
            && (variable == null || isTestMember(variable))
            && finding.accesses().stream()
                .map(access -> access.context().projectFrame())
                .allMatch(
                    frame ->
                        frame != null && isTestMember(frame.substring(0, frame.lastIndexOf('('))));
    return finding.withContext(context.withTestCode(test));
  }

  /** Returns true if test code declares the field or method with this qualified name. */
  private boolean isTestMember(String name) {
    CodeLocation location = classes.locationOf(name.substring(0, name.lastIndexOf('.')));
    return location != null && location.test();
  }

  private boolean isProjectField(Finding finding) {
    if (!isField(finding)) {
      return false;
    }
    String variable = finding.variable();
    CodeLocation location = classes.locationOf(variable.substring(0, variable.lastIndexOf('.')));
    return location != null && location.isProject() && location.path() != null;
  }

  private static boolean isField(Finding finding) {
    return finding.kind() == Finding.Kind.FIELD || finding.kind() == Finding.Kind.STATIC;
  }

  /** Names a racing array or JDK object. One object keeps its name in all of its findings. */
  private @Nullable SharedObject objectOf(
      Finding finding, RaceRecord record, AccessPath current, AccessPath earlier) {
    if (isField(finding) || finding.kind() == Finding.Kind.DEADLOCK) {
      return null;
    }
    if (record.kind() == RaceRecord.LocationKind.FIELD
        || record.kind() == RaceRecord.LocationKind.STATIC) {
      return new SharedObject(finding.variable(), finding.variable(), true); // It is volatile.
    }
    if (record.sharedPath() != null) {
      List<String> fields = record.sharedPath().fields();
      return new SharedObject(finding.variable(), fields.get(fields.size() - 1), true);
    }
    SharedObject named = objects.get(record.object());
    if (named != null && named.held() && named.type().equals(finding.variable())) {
      return named;
    }
    Holder holder = first(current.holderAtAccess(), earlier.holderAtAccess());
    if (holder == null) {
      holder = first(current.trace().holder(), earlier.trace().holder());
    }
    if (holder != null) {
      named = new SharedObject(finding.variable(), holder.qualifiedName(), true);
    } else if (named == null || !named.type().equals(finding.variable())) {
      named =
          new SharedObject(
              finding.variable(), enclosingMethod(NormalizedNames.place(finding.current())), false);
    }
    if (record.object() != 0) {
      objects.put(record.object(), named);
    }
    return named;
  }

  /** Names the object that the project shares, when the race is in the library's code. */
  private SharedObject libraryObjectOf(Finding finding, AccessPath current, AccessPath earlier) {
    List<String> path = current.libraryClasses();
    String type = path.get(path.size() - 1);
    List<String> keepers = current.keepers();
    if (keepers != null && current.comesFromArgument()) {
      type = keepers.isEmpty() ? finding.variable() : keepers.get(keepers.size() - 1);
    } else if (current.entersStatically()) {
      // The project passes the racing object itself, or one of the library's that contains it.
      Holder part = current.trace().outermostIn(name -> !classes.isOfProject(name));
      type = part == null ? finding.variable() : part.className();
    }
    return passedObjectOf(type, current, earlier);
  }

  /** Names an object that the project hands to a library, by the project's field or method. */
  private SharedObject passedObjectOf(String type, AccessPath current, AccessPath earlier) {
    Holder holder = first(current.holderInProject(), earlier.holderInProject());
    if (holder == null) {
      holder =
          first(
              current.trace().holderIn(classes::isOfProject),
              earlier.trace().holderIn(classes::isOfProject));
    }
    if (holder != null) {
      String declared = holder.type().getClassName();
      return new SharedObject(
          declared.startsWith("java.") ? type : declared, holder.qualifiedName(), true);
    }
    StackTraceElement frame = Objects.requireNonNull(current.causeInProject());
    return new SharedObject(type, MisusedObjects.method(frame), false);
  }

  /** Chooses by name, so that the result does not depend on which access came first. */
  static @Nullable Holder first(@Nullable Holder one, @Nullable Holder other) {
    if (one == null || other == null) {
      return one == null ? other : one;
    }
    return one.qualifiedName().compareTo(other.qualifiedName()) <= 0 ? one : other;
  }

  private static String enclosingMethod(String method) {
    return method.replace(".lambda$", ".");
  }

  private static AccessContext contextOf(
      FindingAccess access, AccessPath path, @Nullable Work work, Attribution attribution) {
    StackTraceElement frame = path.projectFrame();
    String projectFrame = frame == null ? null : Findings.frame(frame);
    if (work == null || !(work.isCertain() || attribution.tests().contains(work.test()))) {
      return new AccessContext(projectFrame, null, List.of(), false);
    }
    String test = work.test().name();
    if (work.submission() instanceof CallChain chain) {
      return new AccessContext(projectFrame, test, Findings.frames(chain.frames()), false);
    }
    if (work.isCertain()) {
      return new AccessContext(projectFrame, test, List.of(), false);
    }
    // An executor starts a thread with its first task, so that the start is the submission.
    return startedByExecutor(access)
        ? new AccessContext(projectFrame, test, access.startedAt(), false)
        : new AccessContext(projectFrame, test, List.of(), true);
  }

  private static boolean startedByExecutor(FindingAccess access) {
    return access.startedAt().stream()
        .anyMatch(
            frame ->
                frame.startsWith("java.util.concurrent.ThreadPoolExecutor.execute(")
                    || frame.startsWith("java.util.concurrent.ThreadPerTaskExecutor."));
  }
}
