package dev.redflag.report.json;

import com.google.gson.JsonElement;
import com.google.gson.JsonParser;
import dev.redflag.analysis.run.Run;
import java.io.IOException;
import java.io.StringWriter;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.NullMarked;

/** Finds the keys of a JSON report that this version does not keep, such as a newer version's. */
@NullMarked
public final class JsonKeys {
  private JsonKeys() {}

  /**
   * Returns the paths of the keys that a report has, and that writing it again would leave out.
   *
   * @param run what {@link JsonInput} read from that report
   */
  public static SortedSet<String> lostByRewriting(String report, Run run) throws IOException {
    StringWriter rewritten = new StringWriter();
    JsonReport.write(run, rewritten);
    SortedSet<String> lost = keysOf(report);
    lost.removeAll(keysOf(rewritten.toString()));
    return lost;
  }

  private static SortedSet<String> keysOf(String json) {
    SortedSet<String> keys = new TreeSet<>();
    addKeys("", JsonParser.parseString(json), keys);
    return keys;
  }

  private static void addKeys(String prefix, JsonElement element, SortedSet<String> keys) {
    if (element.isJsonArray()) {
      element.getAsJsonArray().forEach(item -> addKeys(prefix, item, keys));
    } else if (element.isJsonObject()) {
      for (Map.Entry<String, JsonElement> member : element.getAsJsonObject().entrySet()) {
        if (!member.getValue().isJsonNull()) {
          keys.add(prefix + member.getKey());
          addKeys(prefix + member.getKey() + ".", member.getValue(), keys);
        }
      }
    }
  }
}
