package dev.redflag.dist;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;

/** A copy of a project of {@code src/samples}, outside the checkout. */
record Sample(Path directory) {
  private static final Path SAMPLES = Path.of("src/samples");

  static Sample copy(String name) throws IOException {
    return copy(name, "a project");
  }

  /** Copies a sample into a new directory whose name starts with a prefix. */
  static Sample copy(String name, String prefix) throws IOException {
    Path root = Files.createTempDirectory(Distribution.SCRATCH, prefix);
    for (String part : List.of("parent", name)) {
      try (Stream<Path> files = Files.walk(SAMPLES.resolve(part))) {
        for (Path file : files.toList()) {
          Files.copy(file, root.resolve(SAMPLES.relativize(file).toString()));
        }
      }
    }
    Files.createDirectory(root.resolve(name).resolve(".git"));
    return new Sample(root.resolve(name));
  }

  Path file(String name) {
    return directory.resolve(name);
  }

  String read(String name) throws IOException {
    return Files.readString(file(name));
  }

  void write(String name, String text) throws IOException {
    Files.createDirectories(file(name).getParent());
    Files.writeString(file(name), text);
  }

  void replace(String name, String text, String by) throws IOException {
    assertThat(read(name)).contains(text);
    write(name, read(name).replace(text, by));
  }

  /** Returns the findings of a JSON report that are not suppressed and have an origin. */
  List<JsonObject> findings(String report, String origin) throws IOException {
    return JsonParser.parseString(read(report))
        .getAsJsonObject()
        .getAsJsonArray("findings")
        .asList()
        .stream()
        .map(JsonElement::getAsJsonObject)
        .filter(
            f ->
                !f.get("suppressed").getAsBoolean() && f.get("origin").getAsString().equals(origin))
        .toList();
  }

  /** Returns the tests that the project's findings name. */
  List<String> namedTests(String report) throws IOException {
    return findings(report, "project").stream()
        .flatMap(f -> f.getAsJsonArray("tests").asList().stream())
        .map(JsonElement::getAsString)
        .distinct()
        .toList();
  }

  /** Returns the tests that the entries of one list of a JSON report name. */
  List<String> namedTests(String report, String list) throws IOException {
    return JsonParser.parseString(read(report))
        .getAsJsonObject()
        .getAsJsonArray(list)
        .asList()
        .stream()
        .flatMap(f -> f.getAsJsonObject().getAsJsonArray("tests").asList().stream())
        .map(JsonElement::getAsString)
        .toList();
  }

  /** Returns the test methods that failed according to the build tool's own XML reports. */
  List<String> failedTests() throws Exception {
    List<String> failed = new ArrayList<>();
    try (Stream<Path> files = Files.walk(directory)) {
      for (Path file :
          files.filter(f -> f.getFileName().toString().matches("TEST-com.*\\.xml")).toList()) {
        NodeList cases =
            DocumentBuilderFactory.newInstance()
                .newDocumentBuilder()
                .parse(file.toFile())
                .getElementsByTagName("testcase");
        for (int i = 0; i < cases.getLength(); i++) {
          Element test = (Element) cases.item(i);
          assertThat(test.getElementsByTagName("error").getLength()).as(file.toString()).isZero();
          if (test.getElementsByTagName("failure").item(0) instanceof Element failure) {
            assertThat(failure.getTextContent())
                .containsPattern(
                    "WARNING: (DATA RACE|RACE ON ROWS|(POSSIBLE )?DEADLOCK|ATOMICITY VIOLATION)|an earlier failure shows it");
            failed.add(test.getAttribute("name").replace("()", ""));
          }
        }
      }
    }
    return failed;
  }
}
