package dev.redflag.gradle;

import dev.redflag.build.CommandProperties;
import dev.redflag.deep.TestSuite;
import dev.redflag.instrument.Selection;
import dev.redflag.text.ShellWords;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * One test task in a deep search.
 *
 * @param command the build's command without its tasks
 * @param filters the patterns with which that command has selected tests
 */
record GradleSuite(
    String task, Path directory, List<String> command, List<String> filters, boolean isGate)
    implements TestSuite {
  @Override
  public String commandFor(Selection selection) {
    List<String> words = new ArrayList<>(command);
    Map<String, String> properties = new HashMap<>();
    selection.options().forEach((option, value) -> properties.put(option.property(), value));
    words.removeIf(
        word -> properties.keySet().stream().anyMatch(name -> word.startsWith("-P" + name + '=')));
    List<String> selected = new ArrayList<>(List.of(task));
    (selection.classes().isEmpty() ? filters : selection.classes())
        .forEach(name -> selected.addAll(List.of("--tests", name)));
    words.addAll(1, selected);
    words.addAll(CommandProperties.of("-P", properties));
    return ShellWords.join(words);
  }
}
