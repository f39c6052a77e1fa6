package dev.redflag.report.binary;

import dev.redflag.analysis.finding.Evidence;
import dev.redflag.analysis.finding.Evidence.Step;
import dev.redflag.runtime.format.BlockReader;
import dev.redflag.runtime.format.BlockWriter;
import dev.redflag.runtime.format.ContainerException;
import dev.redflag.runtime.race.EvidenceRecord.Role;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Writes and reads the {@link SessionFormat#EVIDENCE} record: fix, note, harm, the witness, and for
 * each step its role, thread, subject and stack trace.
 */
@NullMarked
final class EvidenceRecords {
  private static final List<Role> ROLES =
      List.of(Role.HOLDS, Role.WANTS, Role.CHECK, Role.ACT, Role.OTHER);

  private EvidenceRecords() {}

  /**
   * Writes the record.
   *
   * @param text defines a text, and returns its number
   */
  static void write(Evidence evidence, BlockWriter out, ToIntFunction<@Nullable String> text) {
    List<Integer> numbers = new ArrayList<>(); // texts must be defined before the record begins
    numbers.add(text.applyAsInt(evidence.fix()));
    numbers.add(text.applyAsInt(evidence.note()));
    numbers.add(text.applyAsInt(evidence.harm()));
    ContextRecords.addAll(numbers, evidence.witness(), text);
    numbers.add(evidence.steps().size());
    for (Step step : evidence.steps()) {
      numbers.add(ROLES.indexOf(step.role()));
      numbers.add(text.applyAsInt(step.thread()));
      numbers.add(text.applyAsInt(step.subject()));
      ContextRecords.addAll(numbers, step.stack(), text);
    }
    out.begin(SessionFormat.EVIDENCE);
    numbers.forEach(out::number);
  }

  static Evidence read(BlockReader in, ContextRecords.Texts texts) throws ContainerException {
    String fix = texts.next();
    String note = texts.next();
    String harm = texts.next();
    List<String> witness = ContextRecords.list(in, texts);
    List<Step> steps = new ArrayList<>();
    for (int left = in.number(); left > 0; left--) {
      Role role = ROLES.get(in.numberBelow(ROLES.size(), "role"));
      String thread = Objects.requireNonNullElse(texts.next(), "");
      String subject = Objects.requireNonNullElse(texts.next(), "");
      steps.add(new Step(role, thread, subject, ContextRecords.list(in, texts)));
    }
    return new Evidence(witness, steps, fix, note, harm);
  }
}
