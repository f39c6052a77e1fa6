package dev.redflag.cli;

import com.google.gson.JsonElement;
import dev.redflag.agent.options.Frontend;
import dev.redflag.agent.options.Option;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

/** Lists the names that users and their scripts depend on, as the golden lists spell them. */
final class Surface {
  private Surface() {}

  /** Every command, and every flag with a mark if it takes a value. */
  static Set<String> commands() {
    Set<String> lines = new TreeSet<>();
    addCommand(Main.commandLine(), lines);
    return lines;
  }

  private static void addCommand(CommandLine command, Set<String> lines) {
    String name = command.getCommandSpec().qualifiedName();
    lines.add(name);
    for (OptionSpec option : command.getCommandSpec().options()) {
      for (String flag : option.names()) {
        lines.add(name + " " + flag + (option.arity().min() > 0 ? " VALUE" : ""));
      }
    }
    command.getSubcommands().values().forEach(subcommand -> addCommand(subcommand, lines));
  }

  /** The agent's options, with their system properties and environment variables. */
  static Set<String> agentOptions() {
    Set<String> lines = new TreeSet<>();
    for (Option option : Option.values()) {
      if (!option.isInternal() && option.isTakenBy(Frontend.AGENT)) {
        lines.add(option.agentKey() + " -D" + option.property() + " $" + option.variable());
      } else if (!option.isInternal()) {
        lines.add("$" + option.variable());
      }
    }
    return lines;
  }

  /** The public types and methods of redflag-api. */
  static Set<String> api() throws ClassNotFoundException {
    Set<String> lines = new TreeSet<>();
    for (String name : List.of("Acquires", "RacyByDesign", "Redflag", "Releases")) {
      Class<?> type = Class.forName("dev.redflag.api." + name);
      lines.add(type.toGenericString());
      for (Method method : type.getDeclaredMethods()) {
        if (Modifier.isPublic(method.getModifiers())) {
          Object byDefault = method.getDefaultValue();
          lines.add(
              method.toGenericString()
                  + (byDefault == null ? "" : " default \"" + byDefault + "\""));
        }
      }
    }
    return lines;
  }

  /** The path of every key in a JSON document. */
  static Set<String> keys(JsonElement json) {
    Set<String> paths = new TreeSet<>();
    addKeys("", json, paths);
    return paths;
  }

  private static void addKeys(String path, JsonElement json, Set<String> paths) {
    if (json.isJsonArray()) {
      json.getAsJsonArray().forEach(element -> addKeys(path + "[]", element, paths));
    } else if (json.isJsonObject()) {
      for (String key : json.getAsJsonObject().keySet()) {
        paths.add(path + "." + key);
        addKeys(path + "." + key, json.getAsJsonObject().get(key), paths);
      }
    }
  }
}
