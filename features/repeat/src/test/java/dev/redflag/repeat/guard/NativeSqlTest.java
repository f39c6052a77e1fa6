package dev.redflag.repeat.guard;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class NativeSqlTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          attach database 'data/a.db' as archive | data/a.db
          /* first */ ATTACH "it's.db" AS x -- last | it's.db
          select 1; attach if not exists 'o''clock.db' | o'clock.db
          vacuum main into 'copy.db' | copy.db
          COPY (select 'to' from t where a similar to 'x') TO 'out.csv' (header) | out.csv
          copy main.t(a, b) to 'out.parquet' with (format parquet) | out.parquet
          export database 'dump' | dump
          set profiling_output = 'profile.json' | profile.json
          """)
  void aStatementNamesItsFile(String sql, String file) {
    assertThat(NativeSql.of(sql)).isEqualTo(new NativeSql(List.of(file), true));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "insert into attachment values ('; attach ''x'' as y')",
        "copy t from 'in.csv'",
        "copy from database a to b",
        "vacuum",
        "load json",
        "-- attach 'x' as y"
      })
  void aStatementThatOnlyMentionsOrReadsAFileWritesNone(String sql) {
    assertThat(NativeSql.of(sql)).isEqualTo(new NativeSql(List.of(), true));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "attach ? as archive",
        "attach 'data/' || 'a.db' as archive",
        "vacuum into (select name from backup)",
        "install httpfs",
        "select load_extension('x')",
        "create persistent secret s (type s3)"
      })
  void aComputedNameOrAnExtensionCannotBeJudged(String sql) {
    assertThat(NativeSql.of(sql).isComplete()).isFalse();
  }
}
