package dev.redflag.agent.options;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import dev.redflag.detectors.DetectorCatalog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** Makes {@code docs/options.md} from the option table, and fails where the file is not that. */
class OptionsDocTest {
  private static final Path DOC = Path.of("../../docs/options.md");

  @Test
  void theDocumentIsMadeFromTheTable() throws IOException {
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
        # Options

        This page is generated from the option table, `dev.redflag.agent.options.Option`. The
        [build plugins](running.md) take all options except `json` and those marked "file only". They
        also have [`stableRuns`](suppressions.md#baselines),
        [`failOnCandidates`](scan.md#fail-on-new-candidates) and [`skip`](running.md#maven).

        | command | agent, file | property | environment | default | what it does |
        | --- | --- | --- | --- | --- | --- |
        """);
    for (Option option : Option.values()) {
      if (!option.isInternal()) {
        row(out, option);
      }
    }
    out.append("\nDetectors: `")
        .append(String.join("`, `", DetectorCatalog.names()))
        .append("`, `racechaser`, `datacollider`, `caper`, `litehb` and `fullhb`.\n");
    out.append(
        """
        Some take settings, as in `multirace:objects:array=16`. See [Detectors](detectors.md).

        A time is a whole number with the unit `ms`, `s`, `m` or `h`, as in `90s` or `2h`. Without a unit, it counts seconds.

        If several JVMs of one run use the same `record` or `session` file, the first JVM writes to it.
        Each other JVM inserts its process id before the file name's extension.

        ## Where to set an option

        An option can be set in four places. An earlier place overrides a later one.

        1. The command line of `redflag run`, or the agent's argument, as in
           `-javaagent:redflag.jar=json=out.json,excludes=a.b.*:c.*`. Commas separate the options,
           and a flag needs no value.
        2. A system property of the checked JVM.
        3. An environment variable.
        4. The properties file that the option `config` names.

        If an option is unknown or has an invalid value, `redflag run` ends with status 64 before the
        program starts, and a build plugin fails the build. The agent alone prints the error and lets
        the program run unchecked. A misspelt system property or environment variable only gets a warning.
        """);
    return out.toString();
  }

  private static void row(StringBuilder out, Option option) {
    boolean flag = option.type().isFlag();
    boolean command = !option.isTakenBy(Frontend.AGENT);
    String value = flag ? "" : option.type().placeholder().replace("|", "\\|");
    out.append("| `--").append(option.key()).append(flag ? "" : " " + value).append("` | `");
    out.append(option.agentKey())
        .append(flag ? "" : "=" + value)
        .append(command ? "` (file only)" : "`");
    out.append(" | ").append(command ? "" : "`" + option.property() + "`");
    out.append(" | `").append(option.variable()).append("` | ");
    out.append(option.byDefault()).append(" | ").append(option.sentence());
    if (!option.requiredModes().isEmpty()) {
      out.append(" Needs ")
          .append(Mode.describe(option.requiredModes()).replace('\'', '`'))
          .append('.');
    }
    out.append(" |\n");
  }
}
