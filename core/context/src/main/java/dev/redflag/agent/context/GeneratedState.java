package dev.redflag.agent.context;

import dev.redflag.analysis.finding.AccessContext;
import dev.redflag.analysis.finding.Finding;
import dev.redflag.analysis.finding.FindingAccess;
import dev.redflag.analysis.finding.FindingContext;
import dev.redflag.analysis.finding.FindingContext.Origin;
import dev.redflag.analysis.finding.FindingId;
import dev.redflag.analysis.finding.Findings;
import dev.redflag.analysis.finding.Frames;
import dev.redflag.analysis.finding.GeneratedNames;
import dev.redflag.analysis.finding.RaceClass;
import dev.redflag.runtime.race.RaceRecord;
import dev.redflag.runtime.race.RaceRecord.AccessRecord;
import dev.redflag.runtime.thread.Prefixes;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Turns the races on state that a framework has added to a class into one finding on that class.
 * The user cannot change that state, but can stop sharing the object.
 */
record GeneratedState(ProgramClasses classes) {
  /** The packages of the objects in which a framework keeps the state of one entity. */
  private static final Prefixes ENTITY_STATE =
      Prefixes.of(
          "org.hibernate.bytecode.enhance.",
          "org.hibernate.proxy.",
          "org.eclipse.persistence.internal.descriptors.changetracking.",
          "io.ebean.bean.");

  /** Stands for the jar of static state, which no change of the project's code can protect. */
  private static final String GENERATOR = "generated-code";

  /** Returns the finding to report for a race. It is unchanged unless the state is generated. */
  Finding attribute(RaceRecord race, Finding finding) {
    if (!finding.kind().isRace()) {
      return finding;
    }
    boolean isField = finding.kind() == Finding.Kind.FIELD || finding.kind() == Finding.Kind.STATIC;
    String field = isField ? finding.variable() : finding.context().holder();
    if (field != null) {
      String owner = field.substring(0, Math.max(0, field.lastIndexOf('.')));
      String name = field.substring(field.lastIndexOf('.') + 1);
      if (GeneratedNames.isEntityMember(name) || GeneratedNames.isEntityProxy(owner)) {
        return onClass(race, finding, classes.userClass(owner), RaceClass.SHARED_ENTITY);
      } else if (classes.isGenerated(owner, name)) {
        return onClass(race, finding, classes.userClass(owner), RaceClass.COLLECTION_MISUSE);
      } else if (finding.kind() == Finding.Kind.STATIC || (isField && classes.isOfProject(owner))) {
        return finding;
      }
    }
    String entity = entityOf(race.current(), finding);
    entity = entity == null ? entityOf(race.earlier(), finding) : entity;
    return entity == null ? finding : onClass(race, finding, entity, RaceClass.SHARED_ENTITY);
  }

  /** Returns the entity whose generated code has called the library that makes an access. */
  private @Nullable String entityOf(AccessRecord access, Finding finding) {
    FindingContext context = finding.context();
    boolean isMisuse = context.origin() == Origin.PROJECT && context.jar() != null;
    for (StackTraceElement frame : access.stack()) {
      String type = frame.getClassName();
      if (GeneratedNames.isEntityMember(frame.getMethodName())
          || GeneratedNames.isEntityProxy(type)) {
        return classes.userClass(type);
      } else if (!Frames.isJdk(type)
          && !ENTITY_STATE.match(type)
          && (!isMisuse || classes.isOfProject(type))) {
        break;
      }
    }
    return null;
  }

  private Finding onClass(RaceRecord race, Finding finding, String type, RaceClass pattern) {
    FindingContext known = finding.context();
    boolean isStatic = finding.kind() == Finding.Kind.STATIC;
    boolean isOfProject =
        !isStatic && (known.origin() == Origin.PROJECT || classes.isOfProject(type));
    FindingContext context =
        new FindingContext(
            isOfProject ? Origin.PROJECT : Origin.DEPENDENCY,
            isOfProject ? null : (isStatic ? GENERATOR : known.jar()),
            known.module(),
            known.tests(),
            null,
            known.doubt(),
            known.evidence(),
            known.inTestCode(),
            null,
            known.sharedThrough(),
            known.sharedField(),
            null,
            null);
    return new Finding(
        FindingId.hash(type, pattern.key(), isStatic ? GENERATOR : ""),
        type,
        Finding.Kind.OBJECT,
        -1,
        finding.confidence(),
        finding.level(),
        finding.accuracy(),
        pattern,
        null,
        0,
        finding.count(),
        null,
        finding.caught(),
        atUser(finding.current(), race.current(), type),
        atUser(finding.earlier(), race.earlier(), type),
        context);
  }

  /** The line to change is the one that uses the object, and not that of its getter or setter. */
  private FindingAccess atUser(FindingAccess access, AccessRecord record, String type) {
    AccessContext known = access.context();
    String user =
        Stream.of(record.stack())
            .filter(frame -> !classes.isGenerated(frame.getClassName(), frame.getMethodName()))
            .filter(frame -> classes.isOfProject(frame.getClassName()))
            .filter(frame -> !classes.extendsClass(frame.getClassName(), type))
            .filter(frame -> !classes.extendsClass(type, frame.getClassName()))
            .findFirst()
            .map(Findings::frame)
            .orElse(known.projectFrame());
    return new FindingAccess(
        access.write(),
        access.thread(),
        access.locks(),
        access.locksKnown(),
        access.stack(),
        access.wholeStack(),
        access.startedAt(),
        null,
        access.synchronization(),
        access.site(),
        null,
        null,
        new AccessContext(user, known.test(), known.submittedAt(), known.startedByTest()));
  }
}
