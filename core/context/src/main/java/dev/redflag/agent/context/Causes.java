package dev.redflag.agent.context;

import static dev.redflag.runtime.site.AccessShape.AFTER_TEST;
import static dev.redflag.runtime.site.AccessShape.AFTER_ZERO_TEST;
import static dev.redflag.runtime.site.AccessShape.CALL;
import static dev.redflag.runtime.site.AccessShape.ENDS_LOOP;
import static dev.redflag.runtime.site.AccessShape.LEAVES;
import static dev.redflag.runtime.site.AccessShape.NEW;
import static dev.redflag.runtime.site.AccessShape.UPDATE;

import dev.redflag.analysis.finding.Advice;
import dev.redflag.analysis.finding.Classifier;
import dev.redflag.analysis.finding.Evidence;
import dev.redflag.analysis.finding.Finding;
import dev.redflag.analysis.finding.FindingContext;
import dev.redflag.analysis.finding.FindingContext.Origin;
import dev.redflag.analysis.finding.FindingContext.Owner;
import dev.redflag.analysis.finding.Findings;
import dev.redflag.analysis.finding.RaceClass;
import dev.redflag.runtime.race.RaceRecord;
import dev.redflag.runtime.race.RaceRecord.AccessRecord;
import dev.redflag.runtime.race.VariableUse;
import dev.redflag.runtime.site.AccessShape;
import dev.redflag.runtime.site.Site;
import dev.redflag.runtime.site.SiteIndex;
import dev.redflag.runtime.thread.TestCase;
import dev.redflag.runtime.thread.Work;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.ClassNode;

/**
 * Recognizes causes of a race that the usual fix of its pattern would not repair. A volatile field
 * removes such a race, but the code still does things in the wrong order.
 */
final class Causes {
  private static final Set<RaceClass> ADVISE_VOLATILE =
      Set.of(
          RaceClass.FLAG,
          RaceClass.SAME_VALUE_WRITE,
          RaceClass.TORN_VALUE,
          RaceClass.STATIC_FIELD,
          RaceClass.UNORDERED);
  private static final Set<String> NUMBERS = Set.of("I", "J", "S", "F", "D");
  private static final String WRITE_FIRST =
      "finish the object before you publish it: write the field before you send or hand over the object, and leave the object to the receiver afterwards. With a volatile field, the reader could still see the unfinished object";

  private static final String KEEP_LOCAL =
      "each call resets this field, so its value belongs to that call; keep it in a local variable and pass it on, or hold one lock for the whole call";

  private static final String PASS_A_COPY =
      "the stream or reader uses the array itself and not a copy; give it a copy, or leave the array unchanged until it has been read";

  private final ProgramClasses classes;
  private final Owners owners;

  /** The uses of the latest race's field, because one line usually has several races. */
  private @Nullable WholeUse latestUse;

  Causes(ProgramClasses classes) {
    this.classes = classes;
    this.owners = new Owners(classes);
  }

  /** Returns the finding with a fix for its cause, or unchanged if no cause is recognized. */
  Finding explain(RaceRecord race, Finding finding) {
    if (finding.kind() == Finding.Kind.ATOMICITY && isResetByEachCall(race)) {
      Evidence seen = Evidence.of(finding);
      return finding.withContext(
          finding
              .context()
              .withEvidence(
                  new Evidence(
                      seen.witness(),
                      seen.steps(),
                      KEEP_LOCAL,
                      seen.note(),
                      seen.harm(),
                      seen.status())));
    } else if (!finding.kind().isRace()) {
      return finding;
    } else if (finding.context().origin() != Origin.PROJECT) {
      return finding.withContext(finding.context().withOwner(ownerOf(race, finding)));
    }
    if (Stream.of(race.current(), race.earlier()).anyMatch(RacingOperands::isByWrapper)) {
      return withFix(finding, PASS_A_COPY);
    }
    String wait = missingWait(race);
    if (wait != null && finding.context().inTestCode()) {
      return withCause(finding, "a test does not wait for its thread", wait);
    }
    Finding explained =
        finding.context().object() == null
            ? ofField(race, withActualValues(race, finding))
            : ofObject(race, finding);
    explained =
        isLibraryStructure(race, explained) ? asMisuse(explained) : withOwner(race, explained);
    return wait == null
        ? explained
        : withFix(explained, wait + ". If the threads may overlap, " + Advice.of(explained));
  }

  /** Twins name the shared object themselves, and so does a finding on a library's object. */
  private @Nullable Owner ownerOf(RaceRecord race, Finding finding) {
    FindingContext context = finding.context();
    boolean isNamed =
        race.sharedPath() != null || (context.jar() != null && context.origin() == Origin.PROJECT);
    return isNamed ? null : owners.find(race, finding);
  }

  /** Returns true if the project shares a library's structure, and the pattern would hide that. */
  private boolean isLibraryStructure(RaceRecord race, Finding finding) {
    RaceClass pattern = finding.raceClass();
    boolean namesNoMistake = pattern == RaceClass.ARRAY_ELEMENT || pattern == RaceClass.UNORDERED;
    return finding.context().jar() != null
        && (namesNoMistake || blamesVisibility(finding) || pattern == RaceClass.TORN_VALUE)
        && owners.find(race, finding) != null;
  }

  private static Finding asMisuse(Finding finding) {
    return finding.withClass(RaceClass.COLLECTION_MISUSE, null);
  }

  /** Replaces the fix for one variable by that for its object, unless the cause is another one. */
  private Finding withOwner(RaceRecord race, Finding finding) {
    String fix = finding.context().fix();
    boolean hasOtherCause =
        WRITE_FIRST.equals(fix)
            || (fix != null
                && fix.equals(Advice.ofField(RaceClass.UNORDERED, VariableUse.OTHER_INSTANCE)));
    Owner owner = hasOtherCause ? null : ownerOf(race, finding);
    if (owner == null) {
      return finding;
    }
    Finding part = finding.withContext(finding.context().withOwner(owner));
    boolean misleads = blamesVisibility(part) || part.raceClass() == RaceClass.TORN_VALUE;
    return withFix(misleads ? asMisuse(part) : part, Advice.ofOwner(owner));
  }

  private Finding ofObject(RaceRecord race, Finding finding) {
    String holder = finding.context().holder();
    boolean isOwnCollection =
        finding.kind() == Finding.Kind.OBJECT
            && finding.context().jar() == null
            && finding.context().fix() == null
            && Advice.dependsOnUse(finding.variable());
    String fix =
        (holder != null && isOwnCollection) ? useOf(race, holder).advise(race, finding) : null;
    return fix == null ? finding : withFix(finding, fix);
  }

  private WholeUse useOf(RaceRecord race, String field) {
    if (latestUse == null || !latestUse.fits(race, field)) {
      latestUse = new WholeUse(classes, race, field);
    }
    return latestUse;
  }

  /** Corrects a pattern that the declared type of a field suggests, such as {@code Object}. */
  private Finding withActualValues(RaceRecord race, Finding finding) {
    AccessRecord write = race.current().write() ? race.current() : race.earlier();
    AccessRecord read = race.current().write() ? race.earlier() : race.current();
    Site site = write.site();
    if (finding.raceClass() != RaceClass.UNSAFE_PUBLICATION
        || site == null
        || site.field() == null
        || !Classifier.restsOnDeclaredType(race)) {
      return finding;
    }
    PublishedValues values = new PublishedValues(new ProgramCode(classes::classFile), site.field());
    if (values.areOnlyComparedBy(read)) {
      return finding.withClass(RaceClass.FLAG, "the read only compares the reference");
    }
    return values.areImmutableAt(write)
        ? finding.withClass(RaceClass.IMMUTABLE_PUBLICATION, "the written value is immutable")
        : finding;
  }

  private Finding ofField(RaceRecord race, Finding finding) {
    if (escapesConstructor(race)) {
      return withFix(
          finding,
          "the constructor lets another thread use the object before it has set this field; start the thread or register the object last, best after the constructor has returned");
    }
    Finding late = ofLateWrite(race, finding);
    if (late != null) {
      return late;
    }
    if (isResetByEachCall(race)) {
      return withFix(finding, KEEP_LOCAL);
    }
    if (finding.raceClass() != RaceClass.LAZY_INITIALIZATION && storesOwnObjects(race)) {
      String owner = finding.variable().substring(0, finding.variable().lastIndexOf('.'));
      boolean isStatic = finding.kind() == Finding.Kind.STATIC;
      return withFix(
          finding,
          (isStatic ? "this static field" : "this " + owner + " object")
              + " is shared between threads, and each replaces what another has stored; "
              + ((isStatic || classes.isEnum(owner))
                  ? "use a ThreadLocal or"
                  : "give each thread its own instance, use")
              + " a local variable, or hold one lock from the write to the last use");
    }
    String ofUse = useOf(race, finding.variable()).advise(race, finding);
    if (ofUse != null) {
      // A long or a double is only the type of this variable, and not the cause of its race.
      boolean misleads = finding.raceClass() == RaceClass.TORN_VALUE;
      return withFix(misleads ? finding.withClass(RaceClass.UNORDERED, null) : finding, ofUse);
    }
    if (ADVISE_VOLATILE.contains(finding.raceClass()) && isUpdatedWithoutLock(race)) {
      return withFix(
          finding,
          "other code computes this field from its old value, so guard every access with one lock, or use an atomic class such as AtomicInteger or AtomicLong; volatile alone is not enough");
    }
    return finding;
  }

  /**
   * Returns true if a constructor sets a final field too late, or has started the reading thread.
   */
  private boolean escapesConstructor(RaceRecord race) {
    AccessRecord write = race.current().write() ? race.current() : race.earlier();
    AccessRecord other = race.current().write() ? race.earlier() : race.current();
    Site site = write.site();
    if (race.kind() != RaceRecord.LocationKind.FIELD
        || site == null
        || !site.method().equals("<init>")) {
      return false;
    }
    ClassNode type = classes.classFile(site.className());
    boolean isFinal =
        type != null
            && type.fields.stream()
                .anyMatch(
                    field ->
                        field.name.equals(site.field()) && (field.access & Opcodes.ACC_FINAL) != 0);
    return isFinal
        || (has(write, AccessShape.ON_THIS)
            && Stream.of(other.threadCreation())
                .anyMatch(
                    frame ->
                        frame.getMethodName().equals("<init>")
                            && frame.getClassName().equals(site.className())));
  }

  /** A volatile field would remove the race, and still lose the updates of any such code. */
  private static boolean isUpdatedWithoutLock(RaceRecord race) {
    Site raced = race.current().site();
    return raced != null
        && raced.field() != null
        && SiteIndex.BY_NAME.sites(raced.field()).stream()
            .anyMatch(
                site ->
                    Objects.equals(site.fieldOwner(), raced.fieldOwner())
                        && !site.method().startsWith("<")
                        && AccessShape.has(site.shape(), UPDATE)
                        && !AccessShape.has(site.shape(), AccessShape.LOCKED));
  }

  /** Returns the advice for a test that does not wait properly for another thread, or null. */
  private @Nullable String missingWait(RaceRecord race) {
    Work current = race.attribution().current();
    Work earlier = race.attribution().earlier();
    if (current != null && earlier != null) {
      for (TestCase test : race.attribution().tests()) {
        boolean outlived =
            (earlier.source() == Work.Source.THREAD_OF_RUNNING_TEST
                    && test.endedBefore(current.test()))
                || (current.source() == Work.Source.THREAD_START
                    && test.endedBefore(earlier.test()));
        if (outlived && race.attribution().tests().size() == 1) {
          return "make "
              + test.name()
              + " wait for the thread that it starts, with Thread.join or awaitTermination; sleep"
              + " does not order anything";
        }
      }
    }
    String sleeper = sleeper(race.current(), current);
    return sleeper == null
        ? null
        : "the test uses sleep to wait before "
            + sleeper
            + ", which does not order anything; wait with Thread.join, Future.get or a CountDownLatch";
  }

  /** Returns the frame of test code that a test reaches after a sleep, or null. */
  private @Nullable String sleeper(AccessRecord access, @Nullable Work work) {
    if (work == null || work.source() != Work.Source.TEST) {
      return null;
    }
    for (StackTraceElement frame : access.stack()) {
      CodeLocation location = classes.locationOf(frame.getClassName());
      PrecedingCode code = location != null && location.test() ? codeOf(frame) : null;
      if (code != null && code.endsWithSleep()) {
        return Findings.frame(frame);
      }
    }
    return null;
  }

  /** Returns the finding with its cause if the write finishes what is published, or else null. */
  private @Nullable Finding ofLateWrite(RaceRecord race, Finding finding) {
    AccessRecord write = race.current().write() ? race.current() : race.earlier();
    AccessRecord read = race.current().write() ? race.earlier() : race.current();
    Site site = write.site();
    boolean isSignal = has(read, ENDS_LOOP) && !has(read, LEAVES);
    if (read.write()
        || isSignal
        || site == null
        || site.field() == null
        || has(write, UPDATE | AFTER_ZERO_TEST | AccessShape.CLOCK)) {
      return null;
    }
    LateWrites late = new LateWrites(new ProgramCode(classes::classFile), write, site.field());
    if (late.followsHandOver()) {
      String reason = "the writer creates the object, and passes it on before it sets the field";
      return withFix(finding.withClass(RaceClass.UNORDERED, reason), WRITE_FIRST);
    }
    String flag = late.flagBefore(read);
    return flag == null
        ? null
        : withFix(
            finding.withClass(RaceClass.UNORDERED, null),
            "the writer sets the flag %s too early; set it after this field, and keep that flag volatile or under a lock"
                .formatted(flag));
  }

  /**
   * An atomic counter would remove the race, but one call would still reset another's count. Both
   * threads must be in such a call, unlike a thread that resets a counter and then starts its
   * workers.
   */
  private boolean isResetByEachCall(RaceRecord race) {
    return isResetByCall(race.current())
        && (race.earlier().stack().length <= 1 || isResetByCall(race.earlier()));
  }

  private boolean isResetByCall(AccessRecord access) {
    Site site = access.site();
    ParsedClass type =
        (site == null || !NUMBERS.contains(String.valueOf(site.descriptor())))
            ? null
            : classes.classFile(site.className());
    if (site == null || type == null) {
      return false;
    }
    for (StackTraceElement frame : access.stack()) {
      String method = frame.getMethodName();
      if (frame.getClassName().equals(site.className())
          && !method.equals("main")
          && !method.startsWith("<")
          && type.countersOf(method).contains(site.field())) {
        return true;
      }
    }
    return false;
  }

  /** Returns true if both threads store an object that they have just made, whatever was there. */
  private static boolean storesOwnObjects(RaceRecord race) {
    return Stream.of(race.current(), race.earlier())
        .allMatch(
            access ->
                access.write()
                    && has(access, NEW | CALL)
                    && !has(access, UPDATE | AFTER_TEST | AFTER_ZERO_TEST)
                    && String.valueOf(access.site().descriptor()).matches("[L\\[].*"));
  }

  private static boolean has(AccessRecord access, long anyOf) {
    return access.site() != null && AccessShape.hasAny(access.site().shape(), anyOf);
  }

  private @Nullable PrecedingCode codeOf(StackTraceElement frame) {
    return PrecedingCode.of(classes.classFile(frame.getClassName()), frame);
  }

  /** The patterns that blame visibility would mislead, so they are replaced. */
  private static Finding withCause(Finding finding, String reason, String fix) {
    return withFix(
        blamesVisibility(finding) ? finding.withClass(RaceClass.UNORDERED, reason) : finding, fix);
  }

  private static boolean blamesVisibility(Finding finding) {
    return finding.raceClass() == RaceClass.FLAG
        || finding.raceClass() == RaceClass.UNSAFE_PUBLICATION;
  }

  private static Finding withFix(Finding finding, String fix) {
    return finding.withContext(finding.context().withFix(fix));
  }
}
