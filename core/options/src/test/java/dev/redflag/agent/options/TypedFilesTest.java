package dev.redflag.agent.options;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.redflag.happensbefore.RuleSet;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Options and rules as people type and save them. */
class TypedFilesTest {
  private static final String OPTIONS =
      "detector=djit\nincludes=a.*:b.C\njson=out.json\nhaltOnRace=true\n";
  private static final String RULES =
      "class a.Port\n send(Object,int[]),put() : release this if true\n";

  @TempDir Path directory;

  private Path save(String text, String charset) throws Exception {
    return Files.write(directory.resolve("typed"), text.getBytes(Charset.forName(charset)));
  }

  private static Options argument(String argument) throws OptionException {
    return Options.of(OptionReader.read(argument, name -> null, name -> null));
  }

  private Options options(String text, String charset) throws Exception {
    return argument("config=" + save(text, charset));
  }

  private List<String> rules(String text, String charset) throws Exception {
    return RuleFiles.addTo(RuleSet.empty(), List.of(save(text, charset))).rows().stream()
        .map(row -> row.className() + row.methods() + row.actions())
        .toList();
  }

  private static String untidy(String text) {
    return "\r\n\t" + text.replace("\n", " \u00a0\r\r\n\t");
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16", "x-UTF-16LE-BOM"})
  void encodingAndWhiteSpaceDoNotMatter(String charset) throws Exception {
    assertThat(options(untidy("# geprüft\n" + OPTIONS), charset))
        .isEqualTo(options(OPTIONS, "UTF-8"));
    assertThat(rules(untidy("# geprüft\n" + RULES), charset)).isEqualTo(rules(RULES, "UTF-8"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "\ufeffDetector = DJIT\nincludes=a.*\nincludes=b.C\njson = \"out.json\" # x\nHALT_ON_RACE=Yes",
        "detector: 'djit' # x\nincludes=\"a.*\", \"b.C\"\njson out.json\n--halt-on-race",
        "detector=eraser\ndetector=djit\nincludes=a.*\\:\\\n  b.C\n! x\njson=\\u006fut.json\nhaltOnRace"
      })
  void optionsMayBeSpeltInManyWays(String text) throws Exception {
    assertThat(options(text, "UTF-8")).isEqualTo(options(OPTIONS, "UTF-8"));
  }

  @Test
  void windows1252MattersOnlyOutsideComments() throws Exception {
    assertThat(options("# geprüft\n" + OPTIONS, "windows-1252"))
        .isEqualTo(options(OPTIONS, "UTF-8"));
    assertThat(rules("# geprüft\n" + RULES, "windows-1252")).isEqualTo(rules(RULES, "UTF-8"));
    assertThatThrownBy(() -> options(untidy(OPTIONS), "windows-1252"))
        .hasMessageContaining("save the file as UTF-8");
  }

  @Test
  void commasSeparatePatternsInTheAgentArgument() throws Exception {
    assertThat(argument("includes=a.*,b.C,stats").includes()).isEqualTo("a.*:b.C");
    assertThatThrownBy(() -> argument("includes=a.*,stast"))
        .hasMessageContaining("did you mean 'stats'?");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "json=out\\races.json | starts an escape sequence",
        "json=a.json # results | put the path in quotes",
        "json=“a.json” | typographic quotes",
        "detector=fastrack | (did you mean 'fasttrack'?)",
        "history=1,000 | option 'history' is '1,000'",
        "inclueds=a.* | (did you mean 'includes'?)"
      })
  void aWrongOptionIsReportedWithFileLineAndCause(String line, String cause) {
    assertThatThrownBy(() -> options("stats\n" + line, "UTF-8"))
        .isInstanceOf(OptionException.class)
        .hasMessageContainingAll("typed:2: ", cause);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "# x\rclass a.Port\r send(Object,int[]),put():release this if true\r",
        "CLASS\t\"a.Port\"\n send( Object, int[] ), put ()\t:\tRelease This If True",
        "class a.Port\n send(java.lang.Object, int...),put() :release\u00a0this if true;"
      })
  void rulesMayBeSpeltInManyWays(String text) throws Exception {
    assertThat(rules(text, "UTF-8")).isEqualTo(rules(RULES, "UTF-8"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "class “a.Port” | typographic quotes",
        "clas a.Port | (did you mean 'class'?)",
        "send(Object) : release arg2 | uses arg2, but send(Object) has 1 parameter",
        "send(Object) : relaese this | (did you mean 'release'?)",
        "send : release this | A method is written name(Type,Type), not send"
      })
  void aWrongRuleIsReportedWithFileLineAndCause(String line, String cause) {
    assertThatThrownBy(() -> rules("class a.B\n" + line, "UTF-8"))
        .isInstanceOf(OptionException.class)
        .hasMessageContainingAll("typed:2: ", cause);
  }
}
