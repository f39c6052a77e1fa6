package dev.redflag.analysis.explore;

import dev.redflag.analysis.file.WholeFile;
import dev.redflag.runtime.mode.explore.model.Operation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Everything that a replay needs. The file is text, so that it can be committed and compared:
 *
 * <pre>
 * redflag-schedule 1
 * subject com.acme.CartTest#addsConcurrently
 * seed 42
 * clock 1000000000000 1767225600000
 * racy com.acme.Cart.total
 * step 1 READ READ;com.acme.Cart.total;com.acme.Cart.add(Cart.java:7)
 * turn main.1 1 2*3
 * end 4
 * </pre>
 *
 * A "step" line numbers an operation at a point. A "turn" line lists the consecutive steps of one
 * thread, where {@code 2*3} repeats step 2 three times. The "end" line holds the total number of
 * steps.
 *
 * @param subject the main class or the test
 * @param racy the variables, or the methods with racy array accesses and calls, that were points
 */
public record ScheduleFile(
    String subject,
    long seed,
    long startNanos,
    long startMillis,
    List<String> racy,
    List<Entry> steps) {

  static final String MAGIC = "redflag-schedule";
  static final int VERSION = 1;

  private static final int LINE_LENGTH = 90;

  /**
   * One step.
   *
   * @param thread the id of the thread
   * @param point the text of the point
   */
  public record Entry(String thread, Operation operation, String point) {}

  public ScheduleFile {
    racy = List.copyOf(racy);
    steps = List.copyOf(steps);
  }

  /** Reads a file. The message of an exception names the file, the line and the cause. */
  public static ScheduleFile read(Path file) throws IOException {
    return new ScheduleParser(file).parse();
  }

  /** Writes the file, and creates its directory if necessary. */
  public void write(Path file) throws IOException {
    Files.createDirectories(file.toAbsolutePath().getParent());
    String text = text();
    WholeFile.write(file, out -> out.write(text));
  }

  private String text() {
    StringBuilder out = new StringBuilder(MAGIC + " " + VERSION + "\n");
    out.append("subject " + subject.replaceAll("\\R", " ") + "\nseed " + seed + "\n");
    out.append("clock " + startNanos + " " + startMillis + "\n");
    racy.forEach(name -> out.append("racy " + name + "\n"));
    Map<String, Integer> numbers = new LinkedHashMap<>();
    steps.forEach(step -> numbers.putIfAbsent(definition(step), numbers.size() + 1));
    numbers.forEach((definition, number) -> out.append("step " + number + " " + definition + "\n"));
    StringBuilder line = new StringBuilder();
    for (int i = 0, repeats; i < steps.size(); i += repeats) {
      Entry step = steps.get(i);
      repeats = 1;
      while (i + repeats < steps.size() && steps.get(i + repeats).equals(step)) {
        repeats++;
      }
      if (i == 0 || !steps.get(i - 1).thread.equals(step.thread) || line.length() > LINE_LENGTH) {
        out.append(line).append(i == 0 ? "" : "\n");
        line = new StringBuilder("turn " + step.thread);
      }
      line.append(' ').append(numbers.get(definition(step)));
      line.append(repeats > 1 ? "*" + repeats : "");
    }
    return out + (steps.isEmpty() ? "" : line + "\n") + "end " + steps.size() + "\n";
  }

  private static String definition(Entry step) {
    return step.operation + " " + step.point;
  }
}
