package dev.redflag.report.binary;

import dev.redflag.runtime.format.BlockWriter;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The numbers of a record, which are collected first because its texts must be defined before it.
 */
@NullMarked
final class PendingRecord {
  private final SessionWriter writer;
  private final List<Integer> numbers = new ArrayList<>();

  PendingRecord(SessionWriter writer) {
    this.writer = writer;
  }

  PendingRecord number(int number) {
    numbers.add(number);
    return this;
  }

  PendingRecord text(@Nullable String text) {
    return number(writer.text(text));
  }

  /** Adds the size of a list, and then its texts. */
  PendingRecord texts(List<String> texts) {
    number(texts.size());
    for (String text : texts) {
      text(text);
    }
    return this;
  }

  /** Appends the numbers to the record that has just begun. */
  void appendTo(BlockWriter out) {
    for (int number : numbers) {
      out.number(number);
    }
  }

  /** Writes a whole record, given its constant in {@link SessionFormat}. */
  void writeAs(int operation) {
    appendTo(writer.out.begin(operation));
  }
}
