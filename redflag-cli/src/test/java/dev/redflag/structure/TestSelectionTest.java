package dev.redflag.structure;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each test of the project belongs to {@code .ci/run} or to a part of {@code .ci/nightly}. */
class TestSelectionTest {
  private static final Path ROOT = Path.of("..").toAbsolutePath().normalize();

  /** The tags that a build may leave out, and the text by which the nightly run selects each. */
  private static final Map<String, String> SLOW_TAGS =
      Map.of(
          "full", "-Dfull.only=full",
          "databases", "-Dfull.only=databases",
          "postgresql", "-Dfull.only=postgresql",
          "real", "profile_tests real",
          "openjdk", "profile_tests openjdk",
          "pruned", "profile_tests pruned",
          "caper", "profile_tests caper",
          "soak", "profile_tests soak",
          "pairs", "-P pairs");

  private static final Set<String> GATE_TAGS = Set.of("gate", "oldest");

  /**
   * The properties that enable a test. Nightly parts set the first two. A person sets the others,
   * to write files or to supply a Windows JDK.
   */
  private static final Set<String> SWITCHES =
      Set.of(
          "dist.maven4",
          "corpus.schedules",
          "redflag.golden",
          "redflag.release",
          "dist.windowsMaven");

  private static final Pattern TEST =
      Pattern.compile(
          "(?m)^ *@(Test|ParameterizedTest|RepeatedTest|TestFactory|TestTemplate|Property)\\b");
  private static final Pattern TAG = Pattern.compile("(?m)^ *@Tag\\(\"?([^\")]*)");
  private static final Pattern SWITCH =
      Pattern.compile("(?m)^ *@EnabledIf\\w*\\(\\s*named = \"([^\"]*)");
  private static final Pattern TEXT_BLOCK = Pattern.compile("(?s)\"\"\".*?\"\"\"");

  @Test
  void eachTestBelongsToTheGateOrTheNightlyRun() throws IOException {
    List<String> faults = new ArrayList<>();
    int files = 0;
    for (Path module : modules()) {
      boolean runsIts = Files.readString(module.resolve("pom.xml")).contains("failsafe-plugin");
      try (Stream<Path> all = Files.walk(module.resolve("src/test/java"))) {
        for (Path file : all.filter(TestSelectionTest::isOwnSource).toList()) {
          files++;
          String name = file.getFileName().toString().replace(".java", "");
          faultsOf(name, Files.readString(file), runsIts)
              .forEach(fault -> faults.add(ROOT.relativize(file) + ": " + fault));
        }
      }
    }
    assertThat(files).isGreaterThan(400);
    assertThat(faults).as("tests that neither .ci/run nor .ci/nightly selects").isEmpty();
  }

  @Test
  void theNightlyRunSelectsEachSlowTag() throws IOException {
    String nightly = Files.readString(ROOT.resolve(".ci/nightly"));
    String parts = nightly.substring(nightly.indexOf("run_steps continue"));
    SLOW_TAGS.forEach(
        (tag, selection) -> {
          assertThat(parts).containsPattern("\\b" + tag + "\\b");
          assertThat(nightly.split("step_" + tag + "\\(\\) \\{", -1)[1].split("\n}", -1)[0])
              .contains(selection);
        });
  }

  @Test
  void theGateNamesNoTest() throws IOException {
    assertThat(Files.readString(ROOT.resolve(".ci/run")))
        .doesNotContainPattern("\\b[A-Z]\\w*(IT|Test)\\b|it\\.test")
        .contains("-Dfull.only=gate", "-Dfull.only=oldest");
  }

  @ParameterizedTest
  @CsvSource({
    "ShopIT, @Tag(\"full\"), true, 0",
    "ShopTest, '', false, 0",
    "ShopIT, @Tag(\"slow\"), true, 1",
    "ShopIT, @Tag(\"essential\"), true, 1",
    "ShopIT, @Disabled, true, 1",
    "ShopIT, @EnabledIfSystemProperty(named = \"shop\"), true, 1",
    "ShopIT, '', false, 1",
    "ShopChecks, '', true, 1"
  })
  void aTestThatNothingRunsIsAFault(String name, String annotation, boolean runsIts, int count) {
    String source = annotation + "\nclass " + name + " {\n  @Test\n  void sells() {}\n}\n";
    assertThat(faultsOf(name, source, runsIts)).hasSize(count);
  }

  private static List<String> faultsOf(String name, String text, boolean runsIts) {
    String source = TEXT_BLOCK.matcher(text).replaceAll("");
    List<String> faults = new ArrayList<>();
    for (String tag : matches(TAG, source)) {
      boolean isEssential = tag.equals("essential") && name.equals("EssentialsIT");
      if (!SLOW_TAGS.containsKey(tag) && !GATE_TAGS.contains(tag) && !isEssential) {
        faults.add("no step selects the tag " + tag);
      }
    }
    matches(SWITCH, source).stream()
        .filter(property -> !SWITCHES.contains(property))
        .forEach(property -> faults.add("no step sets " + property));
    if (Pattern.compile("(?m)^ *@Disabled\\b").matcher(source).find()) {
      faults.add("a test is disabled");
    }
    if (name.endsWith("IT") && !runsIts) {
      faults.add("the module does not declare maven-failsafe-plugin");
    } else if (!name.matches(".*(Test|IT)")
        && TEST.matcher(source).find()
        && !source.contains("abstract class " + name)) {
      faults.add("the name of a test class must end in Test or IT");
    }
    return faults;
  }

  private static List<String> matches(Pattern pattern, String source) {
    return pattern.matcher(source).results().map(match -> match.group(1)).toList();
  }

  /** The package {@code programs} holds what the tests run, including tests of samples. */
  private static boolean isOwnSource(Path file) {
    String path = ROOT.relativize(file).toString().replace('\\', '/');
    return path.endsWith(".java") && !path.contains("/src/test/java/programs/");
  }

  private static List<Path> modules() throws IOException {
    return matches(Pattern.compile("<module>([^<]*)<"), Files.readString(ROOT.resolve("pom.xml")))
        .stream()
        .map(ROOT::resolve)
        .filter(module -> Files.isDirectory(module.resolve("src/test/java")))
        .toList();
  }
}
