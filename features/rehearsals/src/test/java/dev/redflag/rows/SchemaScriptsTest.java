package dev.redflag.rows;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SchemaScriptsTest {
  private static final String CHECK =
      "select ... from \"Member\" m where m.\"Name\"='a' and m.club=1";
  private static final String KEY = "alter table member add unique (name);";

  @TempDir Path root;

  private Path scriptWithKey(String file, String sql) throws IOException {
    Files.createDirectories(root.resolve("app"));
    Files.writeString(root.resolve("pom.xml"), "");
    Files.createDirectories(root.resolve(file).getParent());
    Files.writeString(root.resolve(file), sql);
    return new SchemaScripts(root.resolve("app")).withKeyOf("member", CHECK);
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
}
