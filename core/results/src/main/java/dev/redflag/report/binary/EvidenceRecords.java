package dev.redflag.report.binary;

import dev.redflag.analysis.finding.Evidence;
import dev.redflag.analysis.finding.Evidence.Step;
import dev.redflag.report.file.OldSentences;
import dev.redflag.runtime.format.BlockReader;
import dev.redflag.runtime.format.ContainerException;
import dev.redflag.runtime.race.EvidenceRecord.Role;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;

/**
 * Writes and reads the {@link SessionFormat#EVIDENCE} record: fix, note, harm, the witness, and for
 * each step its role, thread, subject and stack trace.
 */
@NullMarked
final class EvidenceRecords {
  private static final List<Role> ROLES =
      List.of(Role.HOLDS, Role.WANTS, Role.CHECK, Role.ACT, Role.OTHER);

  private static final List<Evidence.Status> STATUSES =
      List.of(Evidence.Status.NONE, Evidence.Status.OCCURRED, Evidence.Status.CONFIRMED);

  private EvidenceRecords() {}

  static void write(Evidence evidence, SessionWriter writer) {
    PendingRecord record = new PendingRecord(writer);
    record.text(evidence.fix()).text(evidence.note()).text(evidence.harm());
    record.texts(evidence.witness()).number(evidence.steps().size());
    for (Step step : evidence.steps()) {
      record.number(ROLES.indexOf(step.role()));
      record.text(step.thread()).text(step.subject()).texts(step.stack());
    }
    record.writeAs(SessionFormat.EVIDENCE);
    if (evidence.status() != Evidence.Status.NONE) {
      new PendingRecord(writer)
          .number(STATUSES.indexOf(evidence.status()))
          .writeAs(SessionFormat.STATUS);
    }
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
    return new Evidence(witness, steps, fix, note, harm, OldSentences.statusOf(note));
  }

  static Evidence.Status status(BlockReader in) throws ContainerException {
    return STATUSES.get(in.numberBelow(STATUSES.size(), "status"));
  }
}
