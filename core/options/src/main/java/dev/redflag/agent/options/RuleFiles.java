package dev.redflag.agent.options;

import dev.redflag.happensbefore.RuleSet;
import dev.redflag.happensbefore.RuleSyntaxException;
import dev.redflag.happensbefore.RuleText;
import dev.redflag.text.LineReader;
import dev.redflag.text.SizeLimit;
import dev.redflag.text.TextException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** The rule files that the user gives. */
public final class RuleFiles {
  private RuleFiles() {}

  /**
   * Adds the rules of files to others.
   *
   * @throws OptionException where one cannot be read, or is no rule file; it names file and line
   */
  public static RuleSet addTo(RuleSet rules, List<Path> files) throws OptionException {
    for (Path file : files) {
      try (LineReader in = LineReader.open(file, SizeLimit.SETTINGS)) {
        rules.addOwn(file.toString(), RuleText.read(in));
      } catch (RuleSyntaxException e) {
        String sentence = e.getMessage();
        throw new OptionException(sentence.substring(0, sentence.length() - 1));
      } catch (TextException e) {
        throw new OptionException(e.getMessage());
      } catch (IOException e) {
        throw new OptionException("cannot read the rule file '" + file + "' (" + e + ")");
      }
    }
    return rules;
  }
}
