package dev.redflag.agent.context;

import dev.redflag.agent.context.JdkPath.Cause;
import dev.redflag.agent.context.MisusedObjects.Evidence;
import dev.redflag.agent.context.MisusedObjects.Misused;
import dev.redflag.analysis.finding.Finding;
import dev.redflag.analysis.finding.FindingAccess;
import dev.redflag.analysis.finding.FindingContext;
import dev.redflag.analysis.finding.FindingContext.Origin;
import dev.redflag.analysis.finding.Findings;
import dev.redflag.analysis.finding.RaceClass;
import dev.redflag.instrument.config.JdkScope;
import dev.redflag.runtime.race.RaceRecord;
import dev.redflag.runtime.race.RaceRecord.LocationKind;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Turns a race inside an instrumented JDK library into a finding on the object that the program
 * shares. A race that the program did not cause becomes a finding in a dependency, which is named
 * after the module. Not safe for use by several threads.
 */
final class JdkMisuse {
  /** The types that the specification of {@code java.xml} requires to be thread-safe. */
  private static final Set<String> THREAD_SAFE =
      Set.of("javax.xml.transform.Templates", "javax.xml.validation.Schema");

  private static final String DOUBT =
      "JDK code that is not instrumented may have made one access, and Redflag does not see the locks of that code.";

  private final JdkClasses classes = new JdkClasses();
  private final MisusedObjects objects = new MisusedObjects();
  private final ProgramClasses program;
  private final Map<List<StackTraceElement>, Optional<String>> holders = new HashMap<>();

  JdkMisuse(ProgramClasses program) {
    this.program = program;
  }

  /**
   * Returns the finding to report for a race. It is unchanged unless a JDK class makes an access.
   */
  Finding attribute(RaceRecord race, Finding finding) {
    List<JdkPath> paths =
        List.of(new JdkPath(classes, race.current()), new JdkPath(classes, race.earlier()));
    JdkPath inJdk =
        paths.stream()
            .filter(path -> path.accessingClass() != null)
            .min(Comparator.comparing(JdkPath::cause))
            .orElse(null);
    if (inJdk == null) {
      return finding;
    }
    Evidence evidence = evidenceOf(inJdk, paths);
    boolean certain = isCausedByProgram(evidence, paths);
    if (race.kind() == LocationKind.STATIC
        || THREAD_SAFE.contains(evidence.type())
        || (!certain && !isSuspicious(inJdk, paths))) {
      return ofJdk(finding, evidence.module());
    }
    Misused object = objects.find(evidence);
    if (object == null) {
      if (!mayBelongToObject(inJdk, evidence, paths)
          || paths.stream().anyMatch(path -> path.usesStatic(race))) {
        return ofJdk(finding, evidence.module());
      }
      if (!isOnJdkObject(race, evidence, paths)) {
        return certain ? finding : finding.suspected(DOUBT);
      }
      object = objects.add(evidence);
    }
    Finding onObject = onObject(finding, object, evidence.module());
    return certain ? onObject : onObject.suspected(DOUBT);
  }

  /**
   * All of {@code java.xml} is instrumented, so its synchronization is visible. Elsewhere the
   * program must have caused a write, and must not hold a lock that the JDK's code might take too.
   */
  private static boolean isCausedByProgram(Evidence evidence, List<JdkPath> paths) {
    List<JdkPath> ofProgram = paths.stream().filter(path -> path.cause() == Cause.PROGRAM).toList();
    if (ofProgram.size() == paths.size()) {
      return true;
    }
    if (evidence.module().equals("java.xml")) {
      return !ofProgram.isEmpty();
    }
    return ofProgram.stream()
        .map(JdkPath::access)
        .anyMatch(access -> access.write() && access.locks() != null && access.locks().length == 0);
  }

  /** The JDK shares geometry objects internally, but it does not share Swing models on its own. */
  private static boolean isSuspicious(JdkPath inJdk, List<JdkPath> paths) {
    Class<?> accessing = Objects.requireNonNull(inJdk.accessingClass());
    return JdkScope.isSwingModel(accessing.getName())
        || !JdkScope.isDefault(accessing.getModule().getName(), accessing.getName())
        || paths.stream().anyMatch(path -> path.cause() == Cause.PROGRAM && path.access().write());
  }

  /**
   * Returns false for a race in the parts of {@code java.xml} that the JDK itself shares between
   * objects.
   */
  private static boolean mayBelongToObject(JdkPath inJdk, Evidence evidence, List<JdkPath> paths) {
    Class<?> accessing = Objects.requireNonNull(inJdk.accessingClass());
    return !evidence.module().equals("java.xml")
        || paths.stream().anyMatch(path -> path.accessingClass() == null)
        || JdkClasses.isEngine(accessing)
        || JdkClasses.publicType(accessing).equals(evidence.type());
  }

  /** Returns false for an array or collection that the program accesses itself. */
  private boolean isOnJdkObject(RaceRecord race, Evidence evidence, List<JdkPath> paths) {
    String variable = race.variable();
    boolean isDateOfSql = variable.equals("java.util.Date") && evidence.module().equals("java.sql");
    return paths.stream().allMatch(path -> path.accessingClass() != null)
        || isDateOfSql
        || (race.kind() == LocationKind.FIELD
            && classes.checkedClass(variable.substring(0, variable.lastIndexOf('.'))) != null);
  }

  private Evidence evidenceOf(JdkPath inJdk, List<JdkPath> paths) {
    Class<?> accessing = Objects.requireNonNull(inJdk.accessingClass());
    Class<?> entry = Objects.requireNonNull(inJdk.entryClass());
    // A document can be the argument of a transformer or validator that is not shared.
    String type = JdkClasses.publicType(JdkClasses.isDom(accessing) ? accessing : entry);
    String holder =
        paths.stream()
            .flatMap(path -> holderOf(path, type).stream())
            .sorted()
            .findFirst()
            .orElse(null);
    return new Evidence(
        accessing.getModule().getName(),
        type,
        holder,
        paths.stream().flatMap(path -> Stream.ofNullable(path.caller())).toList(),
        paths.stream()
            .flatMap(path -> Arrays.stream(path.access().stack()))
            .filter(frame -> !classes.isJdk(frame))
            .toList());
  }

  private Optional<String> holderOf(JdkPath path, String type) {
    StackTraceElement caller = path.caller();
    StackTraceElement entry = path.entry();
    Class<?> entryClass = path.entryClass();
    if (caller == null
        || entry == null
        || entryClass == null
        || !JdkClasses.publicType(entryClass).equals(type)) {
      return Optional.empty();
    }
    return holders.computeIfAbsent(
        List.of(caller, entry),
        key ->
            Optional.ofNullable(
                    new HolderSearch(program.classFile(caller.getClassName()), caller)
                        .ofReceiver(entry.getMethodName()))
                .map(HolderSearch.Holder::qualifiedName));
  }

  private static Finding ofJdk(Finding finding, String module) {
    FindingContext known = finding.context();
    return finding.withContext(
        new FindingContext(
            Origin.DEPENDENCY,
            module,
            known.module(),
            known.tests(),
            known.object(),
            known.doubt()));
  }

  private static Finding onObject(Finding finding, Misused object, String module) {
    FindingContext known = finding.context();
    String library = known.origin() == Origin.DEPENDENCY ? known.jar() : module;
    return new Finding(
        Findings.idOf(object.name),
        object.name.type(),
        Finding.Kind.OBJECT,
        -1,
        finding.confidence(),
        finding.level(),
        finding.accuracy(),
        RaceClass.COLLECTION_MISUSE,
        null,
        0,
        finding.count(),
        null,
        finding.caught(),
        withoutInternals(finding.current()),
        withoutInternals(finding.earlier()),
        new FindingContext(
            known.origin(), library, known.module(), known.tests(), object.name, known.doubt()));
  }

  /**
   * The values of an internal field say nothing about the object, and no detector can test a pair
   * of JDK sites.
   */
  private static FindingAccess withoutInternals(FindingAccess a) {
    return new FindingAccess(
        a.write(),
        a.thread(),
        a.locks(),
        a.locksKnown(),
        a.stack(),
        a.wholeStack(),
        a.startedAt(),
        a.operation(),
        a.synchronization(),
        null,
        null,
        null,
        a.context());
  }
}
