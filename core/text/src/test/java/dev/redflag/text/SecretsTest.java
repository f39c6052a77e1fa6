package dev.redflag.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SecretsTest {
  @TempDir Path directory;

  private static String hide(String name, String value, String text) {
    return Secrets.of(Map.of(name, value), Map.of()).hideIn(text);
  }

  @Test
  void theNameDecidesWhatIsASecret() {
    for (String name :
        "API_TOKEN db.password clientSecret AWS_ACCESS_KEY_ID apiKey DB_PASS GH_PAT"
            .split(" ", -1)) {
      assertThat(hide(name, "MADE-UP-1", "a MADE-UP-1bMADE-UP-1"))
          .isEqualTo("a ${%s}b${%s}".formatted(name, name));
    }
    for (String name : "GIT_AUTHOR_NAME KEYCLOAK_REALM PATH user.name bypass".split(" ", -1)) {
      assertThat(hide(name, "MADE-UP-1", "MADE-UP-1")).isEqualTo("MADE-UP-1");
    }
  }

  @Test
  void aSecretMayBeAPartOfAnotherValue() {
    assertThat(hide("DATABASE_URL", "postgres://app:MADE-UP-1@db/shop", "app:MADE-UP-1@db"))
        .isEqualTo("app:${DATABASE_URL.password}@db");
    assertThat(hide("db.url", "jdbc:h2:mem:x;user=scott1;password=MADE-UP-1", "scott1 MADE-UP-1"))
        .isEqualTo("scott1 ${password}");
    assertThat(hide("MAVEN_OPTS", "-Xmx1g -Dapi.token=MADE-UP-1 -ea", "MADE-UP-1"))
        .isEqualTo("${api.token}");
  }

  @Test
  void theStartOfACutSecretAndEachOfItsLinesAreHidden() {
    assertThat(hide("TOKEN", "MADE-UP.12345678", "\"x MADE-UP...\" MADE-UP.12... MADE-UP.99"))
        .isEqualTo("\"x ${TOKEN}...\" ${TOKEN}... MADE-UP.99");
    assertThat(hide("SSH_KEY", "MADE-UP-1\nMADE-UP-2\n", "MADE-UP-1\\nMADE-UP-2"))
        .isEqualTo("${SSH_KEY}\\n${SSH_KEY}");
  }

  @Test
  void aSecretIsHiddenInTheFormThatAUrlGivesIt() {
    assertThat(hide("TOKEN", "MADE-UP&1/2", "/login?p=MADE-UP%261%2F2 MADE-UP&1/2"))
        .isEqualTo("/login?p=${TOKEN} ${TOKEN}");
    assertThat(hide("TOKEN", "MADE UP~1*2", "MADE+UP%7E1*2 MADE%20UP%7E1*2 MADE%20UP~1%2A2"))
        .isEqualTo("${TOKEN} ${TOKEN} ${TOKEN}");
  }

  @Test
  void theLongerOfTwoSecretsIsHiddenWhole() {
    Secrets secrets = Secrets.of(Map.of("A_KEY", "MADE-UP-1"), Map.of("b.key", "MADE-UP-1-more"));

    assertThat(secrets.hideIn("MADE-UP-1-more MADE-UP-1")).isEqualTo("${b.key} ${A_KEY}");
  }

  @Test
  void aWeakPasswordLeavesTheNamesOfTheCodeAlone() {
    String code = "org.postgresql.Driver com.acme.postgres.Pool src/postgres/A.java a.B.postgres";

    assertThat(hide("DB_PASSWORD", "postgres", code + " as \"postgres\", or postgres."))
        .isEqualTo(code + " as \"${DB_PASSWORD}\", or ${DB_PASSWORD}.");
    assertThat(hide("DB_PASSWORD", "123456", "ab123456cd 123456"))
        .isEqualTo("ab123456cd ${DB_PASSWORD}");
    assertThat(hide("DB_PASSWORD", "test", "the test")).isEqualTo("the test");
    assertThat(hide("PWD", directory.toString(), "in " + directory)).isEqualTo("in " + directory);
  }

  @Test
  void aLogGetsTheOutputWithoutSecretsWhateverItsEncoding() throws IOException {
    Path log = Files.writeString(directory.resolve("log"), "earlier\n");
    Path printed = Files.write(directory.resolve("printed"), new byte[] {(byte) 0xff, '\n'});
    Files.writeString(printed, "Bearer MADE-UP-1", StandardOpenOption.APPEND);

    Secrets.of(Map.of("TOKEN", "MADE-UP-1"), Map.of()).appendHidden(printed, log);

    assertThat(Files.readAllLines(log)).containsExactly("earlier", "\ufffd", "Bearer ${TOKEN}");
  }
}
