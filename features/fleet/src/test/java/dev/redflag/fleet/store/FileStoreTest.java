package dev.redflag.fleet.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.redflag.fleet.StoreAddress;
import dev.redflag.fleet.StoreException;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The store in a file. */
class FileStoreTest extends StoreContract {
  @TempDir Path folder;

  private StoreAddress address() throws StoreException {
    return StoreAddress.of(folder.resolve("fleet/store.db").toString(), name -> null);
  }

  @Override
  Store open() throws StoreException {
    return Store.open(address());
  }

  @Test
  void readersNeedAStoreThatIsThere() {
    assertThatThrownBy(() -> Store.openToRead(address()))
        .isInstanceOf(StoreException.class)
        .hasMessageContaining("there is no store")
        .hasMessageContaining("store.db");
  }

  @Test
  void readersReadAndDoNotWrite() throws Exception {
    try (Store store = open()) {
      store.addStaticPairs(ONE, pairs(WRITE, READ), Map.of(), 1);
    }
    try (Store store = Store.openToRead(address())) {
      assertThat(store.status()).hasSize(1);
      assertThatThrownBy(() -> store.assign(ONE, 2)).isInstanceOf(StoreException.class);
    }
  }

  @Test
  void aFileThatIsNoStoreIsRefused() throws IOException {
    Path other = folder.resolve("other.db");
    Files.writeString(
        other, "this is no store, but a longer text that somebody wrote\n".repeat(40));
    assertThatThrownBy(() -> Store.open(StoreAddress.of(other.toString(), name -> null)))
        .isInstanceOf(StoreException.class)
        .hasMessageContaining("other.db");
    assertThat(other).content().startsWith("this is no store");
  }

  /** What a folder has, with what its files have. */
  private Map<String, String> contents() throws IOException {
    Map<String, String> contents = new TreeMap<>();
    try (Stream<Path> files = Files.list(folder)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        contents.put(
            file.getFileName().toString(),
            new String(Files.readAllBytes(file), StandardCharsets.ISO_8859_1));
      }
    }
    return contents;
  }

  @ParameterizedTest
  @CsvSource({"delete,notes", "wal,notes", "wal,flyway_schema_history"})
  void aDatabaseOfOthersStaysAsItIs(String journal, String table) throws Exception {
    Path file = folder.resolve("others 1%.db");
    try (Connection connection = DriverManager.getConnection("jdbc:sqlite:" + file);
        Statement statement = connection.createStatement()) {
      statement.execute("pragma journal_mode = " + journal);
      statement.execute("create table " + table + " (text, version, success)");
      statement.execute("create table other (text)");
      statement.execute("insert into " + table + " values ('mine', 4, 1)");
    }
    Map<String, String> before = contents();
    assertThat(before).hasSize(1);
    StoreAddress address = StoreAddress.of(file.toString(), name -> null);
    assertThatThrownBy(() -> Store.open(address))
        .isInstanceOf(StoreException.class)
        .hasMessageContaining("is not a Redflag store")
        .matches(e -> ((StoreException) e).isDamaged());
    assertThatThrownBy(() -> Store.openToRead(address))
        .isInstanceOf(StoreException.class)
        .hasMessageContaining("is not a Redflag store")
        .matches(e -> ((StoreException) e).isDamaged());
    assertThat(contents()).isEqualTo(before);
  }

  @Test
  void aStoreOfWhichOnlyTheHistoryIsMadeIsNotAnothers() throws Exception {
    Path file = folder.resolve("begun.db");
    try (Connection connection = DriverManager.getConnection("jdbc:sqlite:" + file);
        Statement statement = connection.createStatement()) {
      statement.execute("create table flyway_schema_history (version)");
      statement.execute(
          "create index flyway_schema_history_s_idx on" + " flyway_schema_history (version)");
    }
    assertThat(ForeignFile.schemaOf(file)).isEqualTo(Schema.OLDER);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "insert into flyway_schema_history values (5, '5', 'x', 'SQL', 'V5__x.sql', 0, '',"
            + " '', 0, 1) | by a newer version of Redflag",
        "update flyway_schema_history set script = 'V1__orders.sql' where version = '1' | is"
            + " not a Redflag store"
      })
  void anotherHistoryIsRefusedAndLeftUntouched(String change, String message) throws Exception {
    StoreAddress address = StoreAddress.of(folder.resolve("other.db").toString(), name -> null);
    Store.open(address).close();
    try (Connection connection = DriverManager.getConnection(address.url());
        Statement statement = connection.createStatement()) {
      statement.execute(change);
      statement.execute("pragma journal_mode = delete");
    }
    Map<String, String> before = contents();
    assertThatThrownBy(() -> Store.open(address)).hasMessageContaining(message);
    assertThatThrownBy(() -> Store.openToRead(address)).hasMessageContaining(message);
    assertThat(contents()).isEqualTo(before);
  }

  @Test
  void everyMigrationIsKnownToTheSchemaCheck() throws IOException {
    try (Stream<Path> files =
        Files.list(Path.of("src/main/resources/dev/redflag/fleet/migrations"))) {
      assertThat(files.map(file -> file.getFileName().toString()))
          .containsExactlyInAnyOrderElementsOf(Schema.MIGRATIONS);
    }
  }

  @Test
  @DisabledOnOs(OS.WINDOWS)
  void inspectingAFileKeepsTheLocksOfThisProcess() throws Exception {
    try (Store store = open()) {
      store.addStaticPairs(ONE, pairs(WRITE, READ), Map.of(), 1);
      assertThat(ForeignFile.schemaOf(address().file())).isEqualTo(Schema.CURRENT);
      Process probe =
          new ProcessBuilder(
                  Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                  "-cp",
                  "target/test-classes",
                  LockProbe.class.getName(),
                  address().file().toString())
              .start();
      assertThat(probe.getInputStream()).hasContent("locked");
    }
  }

  /** Prints whether another process holds a lock on a file. */
  static final class LockProbe {
    public static void main(String[] arguments) throws IOException {
      try (FileChannel file = FileChannel.open(Path.of(arguments[0]), StandardOpenOption.WRITE)) {
        System.out.println(file.tryLock() == null ? "locked" : "free");
      }
    }
  }
}
