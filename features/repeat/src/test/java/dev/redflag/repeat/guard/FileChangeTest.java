package dev.redflag.repeat.guard;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FileChangeTest {
  @ParameterizedTest
  @CsvSource({
    "file:data/my%20db.db, data/my db.db",
    "file:///data/a%3Fb.db?cache=shared, /data/a?b.db",
    "file://localhost/data/a+b;c.db#part, /data/a+b;c.db",
    "file:100%.db, 100%.db",
    "data/my%20db.db, data/my%20db.db",
    "jdbc:duckdb:data/a.db;threads=1, data/a.db"
  })
  void theNameOfADatabaseMeansWhatItMeansToItsEngine(String name, String file) {
    assertThat(FileChange.ofDatabase(name))
        .extracting(FileChange::path)
        .containsExactly(FileChange.real(Path.of(file)));
  }
}
