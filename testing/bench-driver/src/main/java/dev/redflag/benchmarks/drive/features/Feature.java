package dev.redflag.benchmarks.drive.features;

import java.util.Collections;
import java.util.List;
import java.util.Map;

/**
 * A row of the table.
 *
 * @param evidence a pattern for output that only a run of this feature has
 * @param commands by interface, the commands in their order, of which the last one is timed
 */
record Feature(String name, Input input, String evidence, Map<Via, List<String>> commands) {
  /** What a feature works on without a build tool. Builds always work on the project. */
  enum Input {
    /** HSQLDB under load. */
    PROGRAM,
    /** The tests of the {@link ShopProject}. */
    PROJECT
  }

  /** An interface through which users call a feature. */
  enum Via {
    COMMAND,
    AGENT,
    MAVEN,
    GRADLE
  }

  private static final String RAN = "redflag-measurement|DATA RACE";

  /** In a command, {@code JAVA} is the JVM and {@code INPUT} its arguments for the input. */
  static final List<Feature> ALL =
      List.of(
          option("check", Input.PROGRAM, RAN, "cache=on"),
          option("predict", Input.PROGRAM, RAN, "predict=true"),
          option("deadlocks", Input.PROGRAM, RAN, "deadlocks=true"),
          option("atomicity", Input.PROGRAM, RAN, "atomicity=true"),
          option("record", Input.PROGRAM, RAN, "record=run.trace"),
          command(
              "replay",
              Input.PROGRAM,
              "Redflag: ",
              "REDFLAG run --record run.trace -- JAVA INPUT",
              "REDFLAG replay run.trace"),
          step("twins", "LABELS"),
          step("rows", "RACE ON ROWS|races on rows"),
          step("explore", "schedules"),
          new Feature(
              "scan",
              Input.PROJECT,
              "LABELS",
              Map.of(
                  Via.COMMAND, List.of("REDFLAG scan target/classes"),
                  Via.MAVEN, List.of("MAVEN -Pchecked redflag:scan"),
                  Via.GRADLE, List.of("GRADLE -Pchecked redflagScan"))),
          command(
              "report",
              Input.PROJECT,
              "Redflag: ",
              "REDFLAG run --session run.session -- JAVA INPUT",
              "REDFLAG report --out report run.session"),
          new Feature(
              "baseline",
              Input.PROJECT,
              "(?i)baseline|\\A\\z",
              Map.of(
                  Via.COMMAND,
                      List.of(
                          "REDFLAG run --session run.session -- JAVA INPUT",
                          "REDFLAG baseline redflag-baseline.txt run.session"),
                  Via.MAVEN, List.of("MAVEN -Pchecked verify redflag:baseline"),
                  Via.GRADLE, List.of("GRADLE -Pchecked redflagBaseline"))),
          command("pairs", Input.PROJECT, "pairs", "REDFLAG pairs -cp target/classes shop.Shop0"),
          new Feature(
              "caper",
              Input.PROGRAM,
              "met shared objects",
              Map.of(
                  Via.COMMAND,
                      List.of("REDFLAG run --detector caper --pairs run.pairs -- JAVA INPUT"),
                  Via.AGENT, List.of("JAVA AGENT=detector=caper,pairs=run.pairs INPUT"))),
          command("attach", Input.PROGRAM, "redflag-measurement", "ATTACHED JAVA INPUT"),
          command(
              "fleet",
              Input.PROJECT,
              "(?i)redflag: ",
              Collections.nCopies(4, "REDFLAG run --store run.db -- JAVA INPUT")
                  .toArray(String[]::new)));

  private static Feature option(String name, Input input, String evidence, String option) {
    String flag = "--" + option.replace("=true", "");
    return new Feature(
        name,
        input,
        evidence,
        Map.of(
            Via.COMMAND, List.of("REDFLAG run " + flag + " -- JAVA INPUT"),
            Via.AGENT, List.of("JAVA AGENT=" + option + " INPUT"),
            Via.MAVEN, List.of("MAVEN -Pchecked verify -Dredflag." + option),
            Via.GRADLE, List.of("GRADLE -Pchecked check -Predflag." + option)));
  }

  /** The agent alone cannot run a step, which follows the ordinary run in JVMs of its own. */
  private static Feature step(String name, String evidence) {
    return new Feature(
        name,
        Input.PROJECT,
        evidence,
        Map.of(
            Via.COMMAND, List.of("REDFLAG run --" + name + " -- JAVA INPUT"),
            Via.MAVEN, List.of("MAVEN -Pchecked verify -Dredflag." + name),
            Via.GRADLE, List.of("GRADLE -Pchecked check -Predflag." + name)));
  }

  private static Feature command(String name, Input input, String evidence, String... commands) {
    return new Feature(name, input, evidence, Map.of(Via.COMMAND, List.of(commands)));
  }
}
