package dev.redflag.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.testkit.jvm.ForkedJvm;
import dev.redflag.testkit.jvm.Jdk;
import dev.redflag.testkit.jvm.Outcome;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import programs.EntryFieldUser;

/** Sync objects that live in an injected field of their object. */
class EntryFieldsIT {
  static List<Jdk> jdks() {
    return Jdk.all();
  }

  @ParameterizedTest
  @MethodSource("jdks")
  void needNoTableAndAreInvisibleToTheProgram(Jdk jdk) throws Exception {
    Outcome plain = jvm(jdk).run(EntryFieldUser.class.getName());
    Outcome checked =
        jvm(jdk).agent(ForkedJvm.agentJar(), "stats=true").run(EntryFieldUser.class.getName());

    assertThat(checked.status()).as(checked.stderr()).isZero();
    assertThat(checked.stdout()).endsWith("{key=set}\n").isEqualTo(plain.stdout());
    for (String table : List.of("monitors", "locks, tasks and the like")) {
      Matcher size = Pattern.compile(table + ": (\\d+)").matcher(checked.stderr());
      assertThat(size.find()).as(checked.stderr()).isTrue();
      assertThat(Integer.parseInt(size.group(1))).as(table).isLessThan(EntryFieldUser.COUNT);
    }
  }

  private static ForkedJvm jvm(Jdk jdk) {
    return ForkedJvm.of(jdk)
        .option("-Xmx1g")
        .classPath(Path.of("target/test-classes").toAbsolutePath());
  }
}
