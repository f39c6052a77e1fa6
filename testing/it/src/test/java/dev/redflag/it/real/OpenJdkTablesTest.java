package dev.redflag.it.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The parts of the profile {@code openjdk} that need no download. */
class OpenJdkTablesTest {
  private static final Path ROOT = Path.of("test");

  private static Optional<JtregTest> parse(String tags) {
    return JtregTest.parse(
        ROOT,
        ROOT.resolve("jdk/java/util/Shop.java"),
        "/* A licence. */\n/*\n * @test\n * " + tags + "\n */ class Shop { void main() {} }");
  }

  @Test
  void theSliceHasNoListedDifference() throws IOException {
    OpenJdkDifferences listed =
        OpenJdkDifferences.parse(OpenJdkIT.linesOf("openjdk-differences.tsv"));
    assertThat(listed.all())
        .extracting(OpenJdkDifferences.Difference::test)
        .doesNotHaveDuplicates()
        .doesNotContainAnyElementsOf(OpenJdkIT.linesOf("openjdk-slice.txt"));
  }

  @Test
  void onlyTimingAndSuspensionExcuseTheDetector() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> OpenJdkDifferences.parse(List.of("Shop\trun\tobserves\tIts stack.")));
  }

  @Test
  void theTagsGiveTheCommand() {
    JtregTest test =
        parse(
                "@library /test/lib\n * @modules java.base/sun.net\n * @run main/othervm -Da=b Shop 1")
            .orElseThrow();
    assertThat(test.name()).isEqualTo("util/Shop");
    assertThat(test.command()).containsExactly("-Da=b", "Shop", "1");
    assertThat(test.exports()).containsExactly("--add-exports=java.base/sun.net=ALL-UNNAMED");
    assertThat(test.sourcePath()).endsWith(ROOT.resolve("lib"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"@run testng Shop", "@run main/manual Shop", "@ignore 1"})
  void aTestThatNeedsJtregIsLeftOut(String tags) {
    assertThat(parse(tags)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "open(\"http://shop/\")",
        "String host = \"shop.example\";",
        "String host = \"192.0.2.1\";",
        "String host = \"2001:db8::1\";",
        "InetAddress.getByName(\"shop\")"
      })
  void anotherHostIsFound(String code) {
    assertThat(HostNames.firstIn(code)).isPresent();
  }

  @Test
  void thisHostAndCommentsAreAllowed() {
    String code = "/* shop.example */ f(\"localhost\", \"127.0.0.1\", \"::1\", \"java.net\");";
    assertThat(HostNames.firstIn(code)).isEmpty();
  }
}
