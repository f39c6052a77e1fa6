package dev.redflag.repeat.guard;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.agent.options.BuildLayout;
import dev.redflag.agent.options.OptionException;
import dev.redflag.agent.options.Options;
import dev.redflag.repeat.guard.Rule.Action;
import dev.redflag.repeat.guard.Rule.Ruling;
import dev.redflag.repeat.patch.Event;
import dev.redflag.repeat.record.Effect;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/**
 * Which files a repetition may change, given what the ordinary run has done, and what it undoes.
 */
class FileRuleTest {
  @TempDir Path project;
  @TempDir Path temporary;
  @TempDir Path session;

  private final List<BuildLayout.Output> outputs = new ArrayList<>();
  private final List<Path> named = new ArrayList<>();

  /** One JVM, which asks the guard before each change, and makes it unless it is refused. */
  private final class Jvm {
    private final boolean isRepeating;
    private final Calls calls;

    Jvm(boolean isRepeating) throws IOException, OptionException {
      this.isRepeating = isRepeating;
      BuildFiles files = new BuildFiles(session, project, outputs, named);
      calls =
          new Calls(
              new Rule(Options.of(Map.of()).twins(), files, new Servers(List.of())),
              isRepeating,
              session);
    }

    Ruling ask(String method, Object file, Object detail) throws IOException {
      return calls.judge(Event.FILE, method, new Object[] {null, file, detail});
    }

    private boolean goesOn(Ruling ruling) {
      return !isRepeating || ruling.effect() == null;
    }

    Action write(Path file, boolean appends) throws IOException {
      Ruling ruling = ask("open", file.toString(), appends);
      if (goesOn(ruling)) {
        Files.writeString(
            file,
            isRepeating ? "again" : "first",
            StandardOpenOption.CREATE,
            appends ? StandardOpenOption.APPEND : StandardOpenOption.TRUNCATE_EXISTING);
      }
      return ruling.action();
    }

    Action delete(Path file) throws IOException {
      Ruling ruling = ask("delete", file, null);
      if (goesOn(ruling)) {
        file.toFile().delete();
      }
      return ruling.action();
    }

    Action move(Path from, Path to) throws IOException {
      Ruling ruling = ask("move", from, to);
      if (goesOn(ruling)) {
        Files.move(from, to, StandardCopyOption.REPLACE_EXISTING);
      }
      return ruling.action();
    }

    Path mkdir(Path directory) throws IOException {
      assertThat(ask("createDirectory", directory, null).effect()).isNull();
      return Files.createDirectory(directory);
    }
  }

  @BeforeEach
  void resolveLinks() {
    project = FileChange.real(project);
    temporary = FileChange.real(temporary);
  }

  private Path oldFile(String name) throws IOException {
    Path file = project.resolve(name);
    Files.createDirectories(file.getParent());
    return Files.writeString(file, "mine");
  }

  private boolean mayWrite(Path file) throws Exception {
    return new Jvm(true).ask("open", file.toString(), true).effect() == null;
  }

  private Map<Path, String> contents() throws IOException {
    Map<Path, String> all = new TreeMap<>();
    for (Path root : List.of(project, temporary)) {
      try (Stream<Path> files = Files.walk(root)) {
        for (Path file : files.toList()) {
          all.put(file, Files.isDirectory(file) ? "directory" : Files.readString(file));
        }
      }
    }
    return all;
  }

  @Test
  @EnabledOnOs({OS.LINUX, OS.MAC})
  void aHardLinkInTheBuildDirectoryMayBeRemovedButNotChanged() throws Exception {
    oldFile("pom.xml");
    Path orders = oldFile("data/orders.csv");
    Path own = oldFile("target/own.csv");
    Path link = Files.createLink(own.resolveSibling("link.csv"), orders);
    Path moved = link.resolveSibling("moved.csv");
    Jvm repetition = new Jvm(true);

    repetition.write(link, true);
    repetition.write(link, false);
    repetition.move(link, moved);
    repetition.write(moved, true);

    assertThat(orders).hasContent("mine");
    assertThat(link).doesNotExist();
    assertThat(mayWrite(own)).isTrue();
  }

  @Test
  void aDirectoryThatTheUserNamesAsCodeStaysTheirs() throws Exception {
    outputs.add(new BuildLayout.Output(project, null, false));
    outputs.add(new BuildLayout.Output(project.resolve("lib"), null, true));
    assertThat(mayWrite(oldFile("data/orders.csv"))).isFalse();
    assertThat(mayWrite(oldFile("lib/cache"))).isFalse();
  }

  @Test
  void theBuildsDirectoryMayHaveAnyName() throws Exception {
    oldFile("pom.xml");
    outputs.add(new BuildLayout.Output(project.resolve("out/test-classes"), "shop", true));
    assertThat(mayWrite(oldFile("out/db.mv.db"))).isTrue();
    outputs.add(new BuildLayout.Output(project.resolve("test-classes"), "shop", true));
    assertThat(mayWrite(oldFile("orders.csv"))).isFalse();
  }

  @Test
  void theJournalOfADatabaseAsksOnlyForThatDatabase() throws Exception {
    Path database = oldFile("data/dev.mv.db");
    Path trace = database.resolveSibling("dev.trace.db");
    assertThat(new Jvm(true).ask("open", trace, true).effect())
        .isEqualTo(new Effect(Effect.Kind.FILE, database.toString()));

    named.add(database);
    Jvm repetition = new Jvm(true);
    assertThat(
            List.of(
                repetition.write(trace, true),
                repetition.write(trace, true),
                repetition.delete(trace)))
        .containsOnly(Action.ALLOW);
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void aDeviceOrASettingOfTheSystemIsNoTemporaryFile() throws Exception {
    assertThat(mayWrite(Path.of("/dev/null"))).isTrue();
    assertThat(mayWrite(Path.of("/dev/stderr"))).isTrue();
    assertThat(mayWrite(Path.of("/dev/shm/queue"))).isTrue();
    assertThat(mayWrite(Path.of("/dev/ttyUSB0"))).isFalse();
    assertThat(mayWrite(Path.of("/proc/sys/kernel/hostname"))).isFalse();
  }

  @Test
  void everyChangeOfTheBuildsFilesIsUndone() throws Exception {
    oldFile("pom.xml");
    Path cached = oldFile("target/of-an-earlier-build");
    Jvm ordinary = new Jvm(false);
    Path pacts = ordinary.mkdir(project.resolve("target/pacts"));
    Path results = ordinary.mkdir(project.resolve("results"));
    ordinary.write(pacts.resolve("invoices"), true);
    ordinary.write(results.resolve("1"), false);
    Map<Path, String> before = contents();

    Jvm repetition = new Jvm(true);
    assertThat(
            List.of(
                repetition.write(cached, true),
                repetition.write(pacts.resolve("invoices"), true),
                repetition.move(pacts, project.resolve("target/old-pacts")),
                repetition.write(repetition.mkdir(pacts).resolve("invoices"), false),
                repetition.delete(results.resolve("1")),
                repetition.delete(results),
                repetition.write(repetition.mkdir(results).resolve("2"), false),
                repetition.write(repetition.mkdir(temporary.resolve("new")).resolve("x"), false)))
        .containsOnly(Action.UNDO);
    new Jvm(true).write(cached, false); // A worker has the same journal.
    new Undo(session).restore();

    assertThat(contents()).isEqualTo(before);
  }

  @Test
  void whatAnotherProcessAddsMeanwhileStays() throws Exception {
    Path directory = new Jvm(true).mkdir(temporary.resolve("shared"));
    Path foreign = Files.createFile(directory.resolve("theirs"));

    new Undo(session).restore();

    assertThat(foreign).exists();
  }

  @Test
  void anOldTemporaryFileIsTheUsersUnlessTheOrdinaryRunReplacesIt() throws Exception {
    List<Path> old = new ArrayList<>();
    for (String name : List.of("untouched", "appended", "replaced")) {
      old.add(Files.writeString(temporary.resolve(name), "mine"));
    }
    Jvm ordinary = new Jvm(false);
    ordinary.delete(temporary); // It fails, and so says nothing about the directory.
    assertThat(ordinary.write(old.get(1), true)).isEqualTo(Action.REFUSE);
    assertThat(ordinary.write(old.get(2), false)).isEqualTo(Action.UNDO);

    Jvm repetition = new Jvm(true);
    assertThat(repetition.delete(old.get(0))).isEqualTo(Action.REFUSE);
    assertThat(repetition.write(old.get(1), false)).isEqualTo(Action.REFUSE);
    assertThat(repetition.write(old.get(2), true)).isEqualTo(Action.UNDO);
  }

  @Test
  void aFileOfTheUserStaysTheirsWhereverATestMovesIt() throws Exception {
    oldFile("pom.xml");
    Path settings = oldFile("config/local");
    Jvm ordinary = new Jvm(false);
    Path backups = ordinary.mkdir(project.resolve("target"));
    assertThat(ordinary.move(settings, backups.resolve("saved"))).isEqualTo(Action.REFUSE);
    assertThat(ordinary.write(settings, false)).isEqualTo(Action.REFUSE);

    Jvm repetition = new Jvm(true);
    assertThat(repetition.write(backups.resolve("saved"), false)).isEqualTo(Action.REFUSE);
    assertThat(repetition.move(backups, temporary.resolve("gone"))).isEqualTo(Action.REFUSE);
    assertThat(repetition.delete(settings)).isEqualTo(Action.REFUSE);
  }

  @Test
  void aTemporaryFileInADirectoryOfTheUserOpensItForNoOtherFile() throws Exception {
    Path outbox = oldFile("outbox/sent").getParent();
    Jvm ordinary = new Jvm(false);
    ordinary.write(outbox.resolve("mail-17.tmp"), false);
    ordinary.move(outbox.resolve("mail-17.tmp"), outbox.resolve("mail-17.eml"));

    Jvm repetition = new Jvm(true);
    assertThat(repetition.write(outbox.resolve("mail-4a.tmp"), false)).isEqualTo(Action.UNDO);
    assertThat(
            repetition
                .ask("move", outbox.resolve("mail-4a.tmp"), outbox.resolve("mail-4a.eml"))
                .effect())
        .isEqualTo(new Effect(Effect.Kind.FILE, outbox.toString()));
  }

  @Test
  void theHomeDirectoryIsNeverSuggested() throws Exception {
    Path file = FileChange.real(Path.of(System.getProperty("user.home"), "redflag-absent.txt"));
    assertThat(new BuildFiles(null, project, outputs, named).nameForConsent(file)).isEqualTo(file);
  }
}
