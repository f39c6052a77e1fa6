package dev.redflag.corpus;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.testkit.jvm.Findings;
import dev.redflag.testkit.jvm.ForkedJvm;
import dev.redflag.testkit.jvm.Javac;
import dev.redflag.testkit.jvm.Jdk;
import dev.redflag.testkit.jvm.Outcome;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What happens if a variable at a hot site changes its owner. */
class OwnersIT {
  @TempDir static Path directory;

  private static Path library;
  private static Path project;

  @BeforeAll
  static void compile() throws IOException {
    Path classes = directory.resolve("library");
    Javac.compile(Jdk.oldest(), List.of(copy("Library.java")), classes, "-nowarn");
    library = RandomProgram.pack(classes);
    project = directory.resolve("project");
    Path turns = Files.writeString(directory.resolve("Turns.java"), RandomProgram.TURNS);
    List<Path> sources = List.of(copy("Owners.java"), directory.resolve("Library.java"), turns);
    Javac.compile(Jdk.oldest(), sources, project, "-nowarn");
    Files.delete(project.resolve("hot/Library.class"));
  }

  private static Path copy(String name) throws IOException {
    try (InputStream in = OwnersIT.class.getResourceAsStream("/hot/" + name)) {
      return Files.write(directory.resolve(name), in.readAllBytes());
    }
  }

  @Test
  void aPermitDoesNotHideTheProjectsAccess() throws IOException {
    assertThat(run("project"))
        .singleElement()
        .satisfies(
            race -> assertThat(race.accesses().get(1).stack().get(0)).contains(".projectWrites"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"release", "end"})
  void theNewOwnerFindsALateStoreAtItsNext(String event) throws IOException {
    assertThat(run(event))
        .singleElement()
        .satisfies(
            race -> {
              assertThat(race.variable()).isEqualTo("hot.Library.value");
              assertThat(race.confidence()).isEqualTo("proved");
              assertThat(race.accesses().get(1).stack().get(0)).contains("Library.set");
            });
  }

  @Test
  void anOrderedHandOverIsNoRace() throws IOException {
    assertThat(run("nothing")).isEmpty();
  }

  private static List<Findings.Finding> run(String argument) throws IOException {
    Path json = directory.resolve(argument + ".json");
    Outcome outcome =
        ForkedJvm.of(Jdk.running())
            .agent(ForkedJvm.agentJar(), "json=" + json, "excludes=hot.LateStore")
            .classPath(project, library)
            .run("hot.Owners", argument);
    assertThat(outcome.stdout()).as(outcome.stderr()).isEqualTo("done" + System.lineSeparator());
    return Findings.read(json).findings();
  }
}
