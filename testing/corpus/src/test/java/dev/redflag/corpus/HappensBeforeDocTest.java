package dev.redflag.corpus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import dev.redflag.happensbefore.Edge;
import dev.redflag.happensbefore.MethodPattern;
import dev.redflag.happensbefore.Point;
import dev.redflag.happensbefore.Row;
import dev.redflag.happensbefore.RuleSet;
import dev.redflag.testkit.jvm.CorpusProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Makes {@code docs/happens-before.md} from the rules, and fails where the file is not that. */
class HappensBeforeDocTest {
  private static final Path DOC = Path.of("../../docs/happens-before.md");
  private static final Pairs PAIRS = new Pairs(Corpus.programs());
  private static final List<Row> ROWS = RuleSet.ofJdk().rows();

  @Test
  void theDocumentIsMadeFromTheRules() throws IOException {
    String made = document();
    if (System.getProperty("redflag.golden", "").equals("rewrite")) {
      Files.writeString(DOC, made);
      fail(DOC + " was rewritten: look at what changed");
    }
    assertThat(made).isEqualTo(Files.readString(DOC));
  }

  private static String document() {
    StringBuilder out = new StringBuilder();
    out.append(
        """
        # Happens-before

        This page lists the happens-before edges that Redflag models. It is generated from the rules in
        `core/instrument/src/main/resources/dev/redflag/rules/`.

        - Redflag models documented edges. The JDK's internal locks, caches and counters (`jdk.quiet`)
          create none. A few undocumented edges are modelled because every implementation provides them
          and programs rely on them; their source is given as "not specified".
        - Each element of a concurrent collection has its own edge.
        - A call that fails or times out, such as `tryLock`, `offer`, `poll` or `await`, creates no edge.
        - The locks, volatile fields and atomic variables of your program and its libraries always count.

        Each edge links to a race-free test program that depends on it, and to a similar racy program.

        """);
    for (Edge edge : Edge.table()) {
      section(out, edge);
    }
    return out.toString();
  }

  private static void section(StringBuilder out, Edge edge) {
    out.append("## ").append(edge.number()).append(". ").append(edge.text()).append("\n\n");
    Pairs.Rule whole = new Pairs.Rule(edge.number(), "");
    out.append("Source: ").append(edge.source()).append(".").append(modelled(edge.model()));
    out.append(" Race-free: ").append(link(PAIRS.ordered(whole)));
    out.append("; racy: ").append(link(PAIRS.racing(whole)));
    out.append(edge.reason() == null ? "" : " (" + edge.reason() + ")").append(".\n\n");
    List<Row> rows = ROWS.stream().filter(row -> row.number() == edge.number()).toList();
    if (rows.isEmpty()) {
      return;
    }
    out.append(
        "| Class | Methods and their rules | Race-free | Racy |\n| --- | --- | --- | --- |\n");
    group(rows, Row::className)
        .forEach(
            (type, own) ->
                out.append(
                    "| `%s` | %s | %s | %s |\n"
                        .formatted(
                            type,
                            rules(own),
                            links(own, PAIRS::ordered),
                            links(own, PAIRS::racing))));
    out.append('\n');
  }

  private static Map<String, List<Row>> group(List<Row> rows, Function<Row, String> key) {
    return rows.stream()
        .collect(Collectors.groupingBy(key, LinkedHashMap::new, Collectors.toList()));
  }

  private static String rules(List<Row> rows) {
    List<String> lines = new ArrayList<>();
    group(rows, Row::text)
        .forEach(
            (rule, same) ->
                lines.add(
                    same.stream()
                            .map(HappensBeforeDocTest::methods)
                            .collect(Collectors.joining(", "))
                        + ": `"
                        + rule
                        + "`"));
    return String.join("<br>", lines);
  }

  private static String links(List<Row> rows, Function<Pairs.Rule, CorpusProgram> programOf) {
    return rows.stream()
        .map(row -> link(programOf.apply(Pairs.of(row))))
        .distinct()
        .collect(Collectors.joining(", "));
  }

  private static String modelled(Edge.Model model) {
    return switch (model) {
      case RULES -> ""; // Their table follows.
      case WOVEN -> " Modelled by instrumenting the program.";
      case STATE -> " Modelled by the `*.state` files.";
      case NONE -> " There is no edge.";
    };
  }

  private static String methods(Row row) {
    String methods =
        row.methods().stream()
            .map(MethodPattern::toString)
            .map(m -> m.equals("*") ? "all others" : "`" + m + "`")
            .collect(Collectors.joining(", "));
    Point point = row.point();
    return point == null
        ? methods
        : methods
            + " at `"
            + point.kind().name().toLowerCase(Locale.ROOT)
            + " "
            + point.name()
            + "`";
  }

  private static String link(CorpusProgram program) {
    if (program == null) {
      return "none";
    }
    String path = program.source().toString().replace('\\', '/');
    return "["
        + program.toString().replaceAll("^(no)?race\\.", "")
        + "](../testing/corpus/"
        + path
        + ")";
  }
}
