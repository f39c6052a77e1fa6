package dev.redflag.analysis.explore;

import dev.redflag.analysis.explore.ScheduleFile.Entry;
import dev.redflag.runtime.mode.explore.model.Operation;
import dev.redflag.text.Line;
import dev.redflag.text.LineReader;
import dev.redflag.text.SizeLimit;
import dev.redflag.text.TextException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Reads one {@link ScheduleFile}. */
final class ScheduleParser {
  private static final int MAX_STEPS = 1 << 21;

  private final Path file;
  private final Set<String> keywords = new HashSet<>();
  private final List<String> racy = new ArrayList<>();
  private final Map<Integer, Entry> definitions = new HashMap<>();
  private final List<Entry> steps = new ArrayList<>();
  private String subject = "";
  private long seed;
  private long nanos;
  private long millis;

  ScheduleParser(Path file) {
    this.file = file;
  }

  ScheduleFile parse() throws IOException {
    if (!Files.isRegularFile(file)) {
      throw new IOException("the schedule file '" + file + "' does not exist");
    }
    try (LineReader in = LineReader.open(file, SizeLimit.SETTINGS)) {
      for (Line line = in.next(); line != null; line = in.next()) {
        String text = line.raw().strip();
        if (!text.isEmpty() && !text.startsWith("#")) {
          parseLine(line, text);
        }
      }
    } catch (TextException e) {
      throw new IOException(e.getMessage(), e);
    }
    for (String keyword : List.of(ScheduleFile.MAGIC, "subject", "seed", "clock", "end")) {
      if (!keywords.contains(keyword)) {
        throw new IOException(
            "the schedule file '" + file + "' is incomplete: it has no line '" + keyword + "'");
      }
    }
    return new ScheduleFile(subject, seed, nanos, millis, racy, steps);
  }

  private void parseLine(Line line, String text) throws IOException {
    String[] parts = text.split("\\s+", 2);
    if (keywords.isEmpty() && !parts[0].equals(ScheduleFile.MAGIC)) {
      throw new IOException("'" + file + "' is not a schedule file");
    }
    try {
      require(!keywords.contains("end"), "text follows the last line");
      require(parts.length == 2, "a value is missing");
      keywords.add(parts[0]);
      parseValue(parts[0], parts[1]);
    } catch (IllegalArgumentException e) {
      String cause = e instanceof NumberFormatException ? "a number is not valid" : e.getMessage();
      throw new IOException(
          "cannot read the schedule file '" + file + "': in line " + line.number() + ", " + cause,
          e);
    }
  }

  private void parseValue(String keyword, String value) {
    switch (keyword) {
      case ScheduleFile.MAGIC ->
          require(
              Integer.parseInt(value) == ScheduleFile.VERSION,
              "version " + value + " needs a newer Redflag");
      case "subject" -> subject = value;
      case "seed" -> seed = Long.parseLong(value);
      case "clock" -> {
        String[] times = fields(value, 2);
        nanos = Long.parseLong(times[0]);
        millis = Long.parseLong(times[1]);
      }
      case "racy" -> racy.add(value);
      case "step" -> define(fields(value, 3));
      case "turn" -> addTurn(value.split("\\s+", -1));
      case "end" ->
          require(
              Integer.parseInt(value) == steps.size(),
              value + " steps are announced, but the file has " + steps.size());
      default -> require(false, "the keyword is not known");
    }
  }

  private void define(String[] fields) {
    String[] point = fields[2].split(";", 3);
    require(
        point.length == 3 && isOperation(point[0]) && isOperation(fields[1]),
        "the step is damaged");
    definitions.put(
        Integer.parseInt(fields[0]), new Entry("", Operation.valueOf(fields[1]), fields[2]));
  }

  private static boolean isOperation(String name) {
    return Arrays.stream(Operation.values()).anyMatch(known -> known.name().equals(name));
  }

  private void addTurn(String[] words) {
    for (int i = 1; i < words.length; i++) {
      String[] run = words[i].split("\\*", 2);
      Entry defined = definitions.get(Integer.parseInt(run[0]));
      if (defined == null) {
        throw new IllegalArgumentException("step " + run[0] + " is not defined");
      }
      int repeats = run.length == 1 ? 1 : Integer.parseInt(run[1]);
      require(repeats > 0 && repeats <= MAX_STEPS - steps.size(), "a count is out of range");
      steps.addAll(
          Collections.nCopies(repeats, new Entry(words[0], defined.operation(), defined.point())));
    }
  }

  private static String[] fields(String value, int count) {
    String[] fields = value.split("\\s+", count);
    require(fields.length == count, "a value is missing");
    return fields;
  }

  private static void require(boolean condition, String otherwise) {
    if (!condition) {
      throw new IllegalArgumentException(otherwise);
    }
  }
}
