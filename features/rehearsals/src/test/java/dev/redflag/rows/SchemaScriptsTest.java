package dev.redflag.rows;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SchemaScriptsTest {
  /** Two rows that differ in id, mail and token. Their column note is null. */
  private static final List<Map<String, String>> ROWS =
      Stream.of("1", "2")
          .map(
              own ->
                  Map.of(
                      "id",
                      own,
                      "mail",
                      own,
                      "token",
                      own,
                      "name",
                      "a",
                      "club",
                      "1",
                      "deleted",
                      "0",
                      "deletedat",
                      "0"))
          .toList();

  private static final String KEY = "alter table member add unique (name);";

  @TempDir Path root;

  private Path scriptWithKey(String file, String sql) throws IOException {
    Files.createDirectories(root.resolve("app"));
    Files.writeString(root.resolve("pom.xml"), "");
    Files.createDirectories(root.resolve(file).getParent());
    Files.writeString(root.resolve(file), sql);
    return new SchemaScripts(root.resolve("app")).withKeyAgainst("member", ROWS);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        KEY,
        "CREATE TABLE `Member` (\n `Id` int COMMENT 'a;b',\n UNIQUE KEY `UK` (`Name`(64),`DeletedAt`));",
        "create table if not exists shop.member (id int, name varchar(20) not null unique);",
        "create table member (id int, constraint one unique (club, name, deleted));",
        "create unique index if not exists one on public.member using btree (name desc);"
      })
  void aKeyOnTheCheckedColumnsIsFoundInTheWholeBuild(String sql) throws IOException {
    assertThat(scriptWithKey("sql/schema.sql", sql)).isEqualTo(Path.of("sql/schema.sql"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "create table member (name text, mail text unique);",
        "create table member (name text); create table club (name text unique);",
        "create table member (name text /* unique */); -- " + KEY,
        "create table member (name text, token varchar(40) unique);",
        "alter table member add unique (name, token);",
        "alter table member add unique key one (name(64), token(8));",
        "alter table member add unique (name, note);",
        "create unique index one on member (name) where deleted = 1;",
        "create index one on member (name);",
        "alter table member_log add unique (name);"
      })
  void otherKeysDoNotCount(String sql) throws IOException {
    assertThat(scriptWithKey("sql/schema.sql", sql)).isNull();
  }

  @Test
  void theScriptsOfTestsDoNotCount() throws IOException {
    assertThat(scriptWithKey("app/src/test/resources/schema.sql", KEY)).isNull();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      alter table member add constraint one unique (name) | alter table member drop constraint one             | false
      create unique index one on member (name)            | DROP INDEX IF EXISTS public."one"                  | false
      create table member (name text unique)              | alter table member drop constraint member_name_key | false
      create table member (name text unique)              | drop index member_name_key                         | false
      create table member (name text, unique key one (name)) | drop table member; create table member (name text) | false
      create unique index one on member (name)            | alter table member rename column name to old_name  | false
      create unique index one on member (name)            | alter table member drop column mail                | true
      create table member (name text unique)              | alter table club drop constraint two               | true
      create unique index one on member (mail)            | alter table member drop index one, add unique key one (name) | true
      """)
  void aKeyCountsUntilALaterScriptRemovesIt(String first, String later, boolean counts)
      throws IOException {
    scriptWithKey("db/b/V2__first.sql", first);
    scriptWithKey("db/a/U10__later.sql", first);

    assertThat(scriptWithKey("db/a/V10__later.sql", later) != null).isEqualTo(counts);
  }
}
