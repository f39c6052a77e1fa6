package dev.redflag.rows.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SqlTest {
  @Test
  void aTextIsParsedAgainOnlyForAnotherQuoting() {
    String text = "select \"a\" from club";
    Sql standard = Sql.of(text);

    assertThat(Sql.of(text)).isSameAs(standard);
    assertThat(Sql.of(text, Quoting.ofMySql("")).bare()).isEqualTo("select ? from club");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          select a from t where b like ? escape '\\'                   | READ    |
          /* update t */ select 'for update; drop' from t             | READ    |
          (select a from t) union (select replace(a, 'x', '') from u) | READ    |
          select clock_timestamp(), block_size(a) from t              | READ    |
          select nextval('s')                                         | VALUE   |
          call next value for s                                       | VALUE   |
          select * from t for no key update                           | LOCK    |
          select * from t lock in share mode                          | LOCK    |
          select pg_advisory_xact_lock(1)                             | LOCK    |
          SELECT GET_LOCK('a', 3)                                     | LOCK    |
          INSERT INTO "My".`Order`(a) values (?);                     | INSERT  | "My".`Order`
          select id from final table (insert into t (a) values (1))   | INSERT  | t
          insert into t values (1) on conflict do nothing             | UPSERT  | t
          insert into t values (1) on duplicate key update a = 2      | UPSERT  | t
          merge into t using u on (1 = 1) when matched then delete    | UPSERT  | t
          with n as (select 1) update t set a = 1                     | UPDATE  | t
          delete t1_0 from t t1_0 where a = 1                         | DELETE  | t
          set autocommit = 1                                          | SETTING |
          truncate table t                                            | OTHER   |
          create table u as select * from t                           | OTHER   |
          update t set a = 1; commit                                  | OTHER   |
          select * into u from t                                      | OTHER   |
          {call settle(?)}                                            | OTHER   |
          with d as (delete from t returning a) insert into u table d | OTHER   |
          select 1 /*! ; commit */                                    | OTHER   |
          """)
  void keywordsDecideTheKindAndTheTable(String text, Sql.Kind kind, String table) {
    Sql sql = Sql.of(text);
    assertThat(sql.kind()).isEqualTo(kind);
    assertThat(sql.table()).isEqualTo(table == null ? "" : table);
  }

  @Test
  void aReportShowsParametersOnlyWithValues() {
    SqlCommand command =
        new SqlCommand(
            Sql.of("update t1 set a = ?, b = 'why?'\n where c = 12 and d = ?"),
            Map.of(1, "'x'", 2, "7"),
            null);
    assertThat(command.text(true))
        .isEqualTo("update t1 set a = 'x', b = 'why?' where c = 12 and d = 7");
    assertThat(command.text(false)).isEqualTo("update t1 set a = ?, b = ? where c = ? and d = ?");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          jdbc:h2:mem:a                                        |
          jdbc:h2:tcp://localhost:9092/a                       |
          jdbc:h2:tcp://far.invalid/a                          | far.invalid
          jdbc:hsqldb:hsql://far.invalid/a                     | far.invalid
          jdbc:postgresql://127.0.0.1:5432/a                   |
          jdbc:postgresql://[::1]:5432/a                       |
          jdbc:postgresql://localhost,far.invalid:1/a          | far.invalid
          jdbc:postgresql://localhost/a?PGHOST=far.invalid     | far.invalid
          jdbc:mysql://localhost.far.invalid/a                 | localhost.far.invalid
          jdbc:mariadb:replication://localhost,far.invalid/a   | far.invalid
          jdbc:mariadb://DB1.named.invalid:3306/a              |
          jdbc:oracle:thin:@localhost:1521:a                   |
          jdbc:sqlserver://;serverName=far.invalid             | far.invalid
          jdbc:postgresql:///a                                 | unknown
          jdbc:postgresql:///a?service=far                     | unknown
          jdbc:postgresql://localhost/a?socketFactory=a.Far    | unknown
          jdbc:mysql://:3306/a                                 | unknown
          jdbc:duckdb:md:a                                     | unknown
          jdbc:sqlserver://;serverName=localhost               |
          jdbc:strange                                         | unknown
          """)
  void onlyEmbeddedLoopbackAndNamedHostsAreAllowed(String url, String refused) {
    assertThat(new DatabaseHosts(List.of("*.named.invalid")).refusedHostOf(url)).isEqualTo(refused);
  }
}
