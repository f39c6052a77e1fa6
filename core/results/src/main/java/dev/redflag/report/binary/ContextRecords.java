package dev.redflag.report.binary;

import dev.redflag.analysis.finding.AccessContext;
import dev.redflag.analysis.finding.Finding;
import dev.redflag.analysis.finding.FindingContext;
import dev.redflag.analysis.finding.FindingContext.Origin;
import dev.redflag.analysis.finding.FindingContext.Owner;
import dev.redflag.analysis.finding.FindingContext.SharedObject;
import dev.redflag.runtime.format.BlockReader;
import dev.redflag.runtime.format.ContainerException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Writes and reads the {@link SessionFormat#CONTEXT} record: origin, jar, module, doubt, the shared
 * object's type, place and whether it is held, the tests, and then for each access its project
 * frame, its test, whether that test started the thread, and where the task was submitted.
 */
@NullMarked
final class ContextRecords {
  private ContextRecords() {}

  /** Reads a text by its number. */
  interface Texts {
    @Nullable String next() throws ContainerException;
  }

  /** A context record as it was read. It applies to the finding that follows it. */
  record Read(FindingContext finding, AccessContext current, AccessContext earlier) {
    Read with(FindingContext other) {
      return new Read(other, current, earlier);
    }

    Finding applyTo(Finding f) {
      return f.withContext(finding, current, earlier);
    }
  }

  /** Writes the context of a finding, if it has one. */
  static void write(Finding f, SessionWriter writer) {
    FindingContext context = f.context();
    List<AccessContext> accesses = List.of(f.current().context(), f.earlier().context());
    if (context.equals(FindingContext.UNKNOWN)
        && accesses.stream().allMatch(AccessContext.UNKNOWN::equals)) {
      return;
    }
    PendingRecord record = new PendingRecord(writer);
    SharedObject object = context.object();
    record.text(context.origin().key()).text(context.jar()).text(context.module());
    record.text(context.doubt());
    record.text(object == null ? null : object.type()).text(object == null ? null : object.place());
    record.number(context.holder() == null ? 0 : 1).texts(context.tests());
    for (AccessContext access : accesses) {
      record.text(access.projectFrame()).text(access.test());
      record.number(access.startedByTest() ? 1 : 0).texts(access.submittedAt());
    }
    record.writeAs(SessionFormat.CONTEXT);
    if (context.inTestCode()) {
      new PendingRecord(writer).writeAs(SessionFormat.TEST_CODE);
    }
    if (context.fix() != null) {
      new PendingRecord(writer).text(context.fix()).writeAs(SessionFormat.FIX);
    }
    Owner owner = context.owner();
    if (owner != null) {
      new PendingRecord(writer)
          .text(owner.type())
          .text(owner.holder())
          .text(owner.structure())
          .writeAs(SessionFormat.OWNER);
    }
    if (context.root() != null) {
      new PendingRecord(writer)
          .texts(context.sharedThrough())
          .writeAs(SessionFormat.SHARED_THROUGH);
      new PendingRecord(writer).text(context.sharedField()).writeAs(SessionFormat.SHARED_FIELD);
    }
  }

  static Read read(BlockReader in, Texts texts) throws ContainerException {
    Origin origin = Origin.ofKey(texts.next());
    String jar = texts.next();
    String module = texts.next();
    String doubt = texts.next();
    String type = texts.next();
    String place = texts.next();
    boolean held = in.number() != 0;
    SharedObject object =
        (type == null || place == null) ? null : new SharedObject(type, place, held);
    FindingContext context =
        new FindingContext(origin, jar, module, list(in, texts), object, doubt);
    AccessContext current = access(in, texts);
    return new Read(context, current, access(in, texts));
  }

  static Owner owner(Texts texts) throws ContainerException {
    String type = Objects.requireNonNullElse(texts.next(), "");
    String holder = texts.next();
    return new Owner(type, holder, Objects.requireNonNullElse(texts.next(), ""));
  }

  private static AccessContext access(BlockReader in, Texts texts) throws ContainerException {
    String projectFrame = texts.next();
    String test = texts.next();
    boolean startedByTest = in.number() != 0;
    return new AccessContext(projectFrame, test, list(in, texts), startedByTest);
  }

  static List<String> list(BlockReader in, Texts texts) throws ContainerException {
    List<String> list = new ArrayList<>();
    for (int left = in.number(); left > 0; left--) {
      list.add(Objects.requireNonNullElse(texts.next(), ""));
    }
    return list;
  }
}
