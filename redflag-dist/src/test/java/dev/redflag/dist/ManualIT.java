package dev.redflag.dist;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The README and the manual: their commands work, and their links resolve. */
class ManualIT {
  private static final String START = "docs/getting-started.md";
  private static final Path ROOT = Path.of("..").toAbsolutePath().normalize();

  @Test
  @Tag("full")
  void theStepsOfGettingStartedHaveTheDescribedResults() throws Exception {
    assertThat(Manual.block("docs/ci.md", "xml", "redflag-maven-plugin"))
        .isEqualTo(Manual.block("README.md", "xml", "redflag-maven-plugin"));
    Sample sample = Maven.withPlugin("junit5");
    Distribution.delete(sample.file("src"));
    String cart = "src/main/java/com/acme/Cart.java";
    String racy = Manual.block(START, "java", "class Cart {");
    sample.write(cart, racy);
    sample.write(
        "src/test/java/com/acme/CartTest.java", Manual.block(START, "java", "class CartTest"));
    List<String> commands = Manual.blocks(START, "sh");

    String log = run(sample, commands.get(0)).failed();
    assertShows(log, Manual.block(START, "text", "Variable: com.acme.Cart"));

    sample.write("races.txt", Manual.block(START, "text", "[cart-total]"));
    assertThat(run(sample, commands.get(3)).passed())
        .contains("leaves out 1 suppressed finding.", "Redflag: 0 findings");

    sample.replace(
        cart, "  public void add(int price) {\n", Manual.block(START, "java", "synchronized"));
    assertThat(run(sample, commands.get(0)).passed()).contains("Redflag: 0 findings in 1 JVM");

    sample.write(cart, racy);
    run(sample, commands.get(2)).passed();
    assertThat(sample.read("redflag-baseline.txt")).contains("com.acme.Cart.total");
  }

  @Test
  @Tag("full")
  void twinsFindTheFirstRaceWithAnOrdinaryTest() throws Exception {
    Sample sample = Maven.withPlugin("junit5");
    Distribution.delete(sample.file("src"));
    String prices = "src/main/java/com/acme/Prices.java";
    sample.write(prices, Manual.block(START, "java", "class Prices {"));
    sample.write(
        "src/test/java/com/acme/PricesTest.java",
        "package com.acme; class PricesTest { @org.junit.jupiter.api.Test void showsAPrice() { Prices.show(3); } }");
    String command = Manual.block(START, "sh", "twins");

    String pom = sample.read("pom.xml");
    sample.replace("pom.xml", Manual.block("README.md", "xml", "redflag-maven-plugin"), "");
    assertThat(run(sample, Manual.block("README.md", "sh", "prepare-agent")).failed())
        .contains("Shared through: com.acme.Prices.FORMAT");
    sample.write("pom.xml", pom);

    String log = run(sample, command.replace("verify", "redflag:scan verify")).failed();
    assertThat(log)
        .contains(Manual.block(START, "text", "Candidate 1").lines().toList())
        .contains("Findings proved 1 of 1 candidate");
    assertShows(log, Manual.block(START, "text", "Shared through:"));

    run(sample, matches("fail on new ones: (.*)", log).get(0) + " -Dredflag.stableRuns=0").passed();
    assertThat(sample.read("redflag-baseline.txt")).contains("Object com.acme.Prices.FORMAT");
    Distribution.delete(sample.file("redflag-baseline.txt"));

    sample.replace(
        prices,
        "    return FORMAT.format(price);\n",
        Manual.block(START, "java", "return new DecimalFormat"));
    String green = run(sample, command).passed();
    assertThat(green).contains("1 of 1 test ran as twins");
    assertThat(green.lines()).filteredOn(line -> line.contains("] Redflag")).hasSizeBetween(1, 4);
    assertThat(run(sample, command.strip() + " -Dredflag.notTwinned=PricesTest").failed())
        .contains("no test ran as twins");
  }

  /** The other lines of a finding depend on which thread came first. */
  private static void assertShows(String log, String finding) {
    List<String> lines =
        finding
            .lines()
            .filter(
                line ->
                    line.matches(
                        "(WARNING|Variable|Shared|Test|Fix|Finding).*|.*\\((Cart|Prices).java.*"))
            .toList();
    assertThat(lines).hasSizeGreaterThan(4);
    assertThat(log).contains(lines);
  }

  private static Execution run(Sample sample, String command) throws IOException {
    assertThat(command).startsWith("mvn ");
    return Maven.run(sample, command.substring("mvn ".length()).strip().split(" ", -1));
  }

  @Test
  void theReadmesCommandFindsTheRace() throws IOException {
    String command = matches("`(\\./redflag run [^`]+)`", Manual.page("README.md")).get(0);
    assertThat(Execution.of(ROOT, Map.of(), List.of("bash", "-c", command)).endedWith(66))
        .startsWith("Redflag: ");
  }

  @Test
  void thePagesNameThisVersion() throws IOException {
    for (String page : List.of("README.md", START, "docs/ci.md", "docs/running.md")) {
      assertThat(matches("\\b(0\\.\\d+\\.\\d+)\\b", Manual.page(page)))
          .isNotEmpty()
          .containsOnly(Distribution.VERSION);
    }
  }

  @Test
  void allLinksResolve() throws IOException {
    List<String> broken = new ArrayList<>();
    List<Path> pages = new ArrayList<>(files(ROOT.resolve("docs"), ".md"));
    Stream.of("README.md", "CONTRIBUTING.md", "CHANGELOG.md")
        .map(ROOT::resolve)
        .forEach(pages::add);
    for (Path page : pages) {
      String prose =
          Files.readString(page).replaceAll("(?ms)^```.*?^```$", "").replaceAll("`[^`\n]*`", "");
      for (String link : matches("\\]\\((?!https?:)([^) ]+)\\)", prose)) {
        String[] parts = link.split("#", 2);
        Path target = parts[0].isEmpty() ? page : page.resolveSibling(parts[0]);
        if (!Files.exists(target) || (parts.length == 2 && !anchors(target).contains(parts[1]))) {
          broken.add(ROOT.relativize(page) + ": " + link);
        }
      }
    }
    assertThat(pages).hasSizeGreaterThan(20);
    assertThat(broken).isEmpty();
  }

  @Test
  void thePagesThatTheSourcesNameExist() throws IOException {
    List<String> named = new ArrayList<>();
    try (Stream<Path> modules = Files.walk(ROOT, 2)) {
      for (Path sources :
          modules.map(module -> module.resolve("src/main")).filter(Files::isDirectory).toList()) {
        for (Path file : files(sources, ".java")) {
          named.addAll(matches("(docs/[\\w/-]+\\.md)", Files.readString(file)));
        }
      }
    }
    assertThat(named).isNotEmpty().allSatisfy(page -> assertThat(ROOT.resolve(page)).exists());
  }

  private static List<String> anchors(Path page) throws IOException {
    return matches("(?m)^#+ (.*)$", Files.readString(page)).stream()
        .map(
            heading ->
                heading.toLowerCase(Locale.ROOT).replaceAll("[^\\w -]", "").replace(' ', '-'))
        .toList();
  }

  private static List<String> matches(String pattern, String text) {
    return Pattern.compile(pattern)
        .matcher(text)
        .results()
        .map((MatchResult match) -> match.group(1))
        .toList();
  }

  private static List<Path> files(Path directory, String extension) throws IOException {
    try (Stream<Path> files = Files.walk(directory)) {
      return files.filter(file -> file.toString().endsWith(extension)).toList();
    }
  }
}
