package dev.redflag.report.binary;

import dev.redflag.analysis.finding.AccessContext;
import dev.redflag.analysis.finding.Finding;
import dev.redflag.analysis.finding.FindingContext;
import dev.redflag.analysis.finding.FindingContext.Origin;
import dev.redflag.analysis.finding.FindingContext.SharedObject;
import dev.redflag.runtime.format.BlockReader;
import dev.redflag.runtime.format.BlockWriter;
import dev.redflag.runtime.format.ContainerException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.ToIntFunction;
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
    Read inTestCode() {
      return new Read(finding.withTestCode(true), current, earlier);
    }

    Read withFix(@Nullable String fix) {
      return new Read(finding.withFix(fix), current, earlier);
    }

    Read withSharedThrough(List<String> fields) {
      return new Read(finding.withSharedThrough(fields), current, earlier);
    }

    Read withSharedField(@Nullable String field) {
      return new Read(finding.withSharedThrough(finding.sharedThrough(), field), current, earlier);
    }

    Finding applyTo(Finding f) {
      return f.withContext(finding, current, earlier);
    }
  }

  /**
   * Writes the context of a finding, if it has one.
   *
   * @param text defines a text, and returns its number
   */
  static void write(Finding f, BlockWriter out, ToIntFunction<@Nullable String> text) {
    FindingContext context = f.context();
    List<AccessContext> accesses = List.of(f.current().context(), f.earlier().context());
    if (context.equals(FindingContext.UNKNOWN)
        && accesses.stream().allMatch(AccessContext.UNKNOWN::equals)) {
      return;
    }
    List<Integer> numbers = new ArrayList<>(); // texts must be defined before the record begins
    SharedObject object = context.object();
    numbers.add(text.applyAsInt(context.origin().key()));
    numbers.add(text.applyAsInt(context.jar()));
    numbers.add(text.applyAsInt(context.module()));
    numbers.add(text.applyAsInt(context.doubt()));
    numbers.add(text.applyAsInt(object == null ? null : object.type()));
    numbers.add(text.applyAsInt(object == null ? null : object.place()));
    numbers.add(context.holder() == null ? 0 : 1);
    addAll(numbers, context.tests(), text);
    for (AccessContext access : accesses) {
      numbers.add(text.applyAsInt(access.projectFrame()));
      numbers.add(text.applyAsInt(access.test()));
      numbers.add(access.startedByTest() ? 1 : 0);
      addAll(numbers, access.submittedAt(), text);
    }
    int fix = text.applyAsInt(context.fix());
    int sharedField = text.applyAsInt(context.sharedField());
    List<Integer> path = new ArrayList<>();
    addAll(path, context.sharedThrough(), text);
    out.begin(SessionFormat.CONTEXT);
    numbers.forEach(out::number);
    if (context.inTestCode()) {
      out.begin(SessionFormat.TEST_CODE);
    }
    if (context.fix() != null) {
      out.begin(SessionFormat.FIX);
      out.number(fix);
    }
    if (context.root() != null) {
      out.begin(SessionFormat.SHARED_THROUGH);
      path.forEach(out::number);
      out.begin(SessionFormat.SHARED_FIELD);
      out.number(sharedField);
    }
  }

  static void addAll(
      List<Integer> numbers, List<String> texts, ToIntFunction<@Nullable String> text) {
    numbers.add(texts.size());
    texts.forEach(one -> numbers.add(text.applyAsInt(one)));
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
