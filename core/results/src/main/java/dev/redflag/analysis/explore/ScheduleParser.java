package dev.redflag.analysis.explore;

import dev.redflag.analysis.explore.ScheduleFile.Entry;
import dev.redflag.runtime.mode.replay.Operation;
import dev.redflag.runtime.mode.replay.Rules;
import dev.redflag.runtime.mode.replay.StaleChoice;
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
import java.util.Locale;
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
  private final Set<String> mustEnd = new HashSet<>();
  private final Set<String> tolerated = new HashSet<>();
  private final List<TestPath> tests = new ArrayList<>();
  private final Set<String> projectCode = new HashSet<>();
  private final Set<String> testCode = new HashSet<>();
  private Rules.Granularity granularity = Rules.Granularity.VERSION_1;
  private long endlessAfter = Long.MAX_VALUE;
  private final List<Integer> decisive = new ArrayList<>();
  private final List<StaleChoice> stale = new ArrayList<>();
  private int carriers;
  private int version;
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
    for (String keyword :
        List.of(ScheduleFile.MAGIC, "subject", "seed", "clock", "points", "end")) {
      if (!keywords.contains(keyword) && !(keyword.equals("points") && version == 1)) {
        throw new IOException(
            "the schedule file '" + file + "' is incomplete: it has no line '" + keyword + "'");
      }
    }
    Rules rules =
        new Rules(
            granularity,
            endlessAfter,
            Set.copyOf(mustEnd),
            Set.copyOf(tolerated),
            keywords.contains("jdk-points"),
            carriers,
            keywords.contains("weak-memory") || !stale.isEmpty());
    return new ScheduleFile(
        subject,
        seed,
        nanos,
        millis,
        rules,
        racy,
        steps,
        new ReplayContext(tests, projectCode, testCode),
        decisive,
        stale);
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
      case ScheduleFile.MAGIC -> {
        version = Integer.parseInt(value);
        require(
            version >= 1 && version <= ScheduleFile.VERSION,
            "version " + value + " needs a newer Redflag");
      }
      case "points" -> {
        String[] parts = fields(value, 2);
        require(
            Set.of("deep", "fine", "coarse").contains(parts[0]),
            "the points must be fine or coarse, or deep");
        granularity = Rules.Granularity.valueOf(parts[0].toUpperCase(Locale.ROOT));
        endlessAfter = Long.parseLong(parts[1]);
      }
      case "stale" -> addStale(fields(value, 5));
      case "jdk-points", "weak-memory" -> require(value.equals("on"), "the value must be on");
      case "carriers" -> {
        carriers = Integer.parseInt(value);
        require(carriers > 0, "a count is out of range");
      }
      case "decisive" -> decisive.add(Integer.parseInt(value));
      case "must-end" -> mustEnd.add(value);
      case "tolerates" -> tolerated.add(value);
      case "in", "enters" -> addCall(fields(value, 2), keyword.equals("enters"));
      case "runs" -> {
        String[] words = fields(value, 2);
        tests.add(new TestPath(ReplayContext.decode(words[0]), ReplayContext.decode(words[1])));
      }
      case "project-code" -> projectCode.add(value);
      case "test-code" -> testCode.add(value);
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

  private void addStale(String[] fields) {
    int occurrence = Integer.parseInt(fields[1]);
    int age = Integer.parseInt(fields[2]);
    require(occurrence > 0 && age > 0, "a count is out of range");
    require(Set.of("once", "lasting").contains(fields[3]), "a stale read must be once or lasting");
    stale.add(new StaleChoice(fields[0], fields[4], occurrence, age, fields[3].equals("lasting")));
  }

  private void define(String[] fields) {
    require(isPoint(fields[2]) && isOperation(fields[1]), "the step is damaged");
    definitions.put(
        Integer.parseInt(fields[0]),
        new Entry("", Operation.valueOf(fields[1]), fields[2], "", false));
  }

  private void addCall(String[] fields, boolean enters) {
    Entry step = defined(fields[0]);
    require(isPoint(fields[1]), "the call is damaged");
    definitions.put(
        Integer.parseInt(fields[0]),
        new Entry("", step.operation(), step.point(), fields[1], enters));
  }

  private Entry defined(String number) {
    Entry step = definitions.get(Integer.parseInt(number));
    if (step == null) {
      throw new IllegalArgumentException("step " + number + " is not defined");
    }
    return step;
  }

  private static boolean isPoint(String text) {
    String[] parts = text.split(";", 3);
    return parts.length == 3 && isOperation(parts[0]);
  }

  private static boolean isOperation(String name) {
    return Arrays.stream(Operation.values()).anyMatch(known -> known.name().equals(name));
  }

  private void addTurn(String[] words) {
    for (int i = 1; i < words.length; i++) {
      String[] run = words[i].split("\\*", 2);
      Entry defined = defined(run[0]);
      int repeats = run.length == 1 ? 1 : Integer.parseInt(run[1]);
      require(repeats > 0 && repeats <= MAX_STEPS - steps.size(), "a count is out of range");
      steps.addAll(Collections.nCopies(repeats, defined.by(words[0])));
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
