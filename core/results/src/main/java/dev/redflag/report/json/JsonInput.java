package dev.redflag.report.json;

import static dev.redflag.report.json.JsonMembers.optionalStrings;
import static dev.redflag.report.json.JsonMembers.text;
import static dev.redflag.report.json.JsonMembers.textIfPresent;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import dev.redflag.analysis.finding.Finding;
import dev.redflag.analysis.finding.Finding.Confidence;
import dev.redflag.analysis.finding.Finding.Kind;
import dev.redflag.analysis.finding.FindingAccess;
import dev.redflag.analysis.finding.RaceClass;
import dev.redflag.analysis.run.Coverage;
import dev.redflag.analysis.run.Coverage.Unmodelled;
import dev.redflag.analysis.run.Coverage.Untouched;
import dev.redflag.analysis.run.FastCoverage;
import dev.redflag.analysis.run.Run;
import dev.redflag.analysis.run.Tool;
import dev.redflag.text.Keyed;
import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Reads a run that {@link JsonReport} wrote, this version's or an older one's of the same schema.
 */
public final class JsonInput {
  private JsonInput() {}

  /** Reads a file; an {@link IOException} says in a sentence what is wrong with it. */
  public static Run read(Path file) throws IOException {
    try (Reader in = Files.newBufferedReader(file)) {
      return read(in);
    } catch (JsonParseException
        | IllegalStateException
        | IllegalArgumentException
        | NullPointerException
        | UnsupportedOperationException
        | ClassCastException e) {
      throw new IOException("'" + file + "' is not a file of findings, or is damaged", e);
    }
  }

  private static Run read(Reader in) {
    JsonObject root = JsonParser.parseReader(in).getAsJsonObject();
    if (root.get("schema").getAsInt() != JsonReport.SCHEMA) {
      throw new IllegalArgumentException("schema " + root.get("schema"));
    }
    JsonObject tool = root.getAsJsonObject("tool");
    List<Finding> findings = new ArrayList<>();
    for (String list : JsonReport.LISTS) {
      if (root.has(list) || list.equals("findings")) {
        for (JsonElement e : root.getAsJsonArray(list)) {
          findings.add(finding(e.getAsJsonObject()));
        }
      }
    }
    return new Run(
        new Tool(text(tool, "version"), text(tool, "detector"), text(tool, "jdk")),
        findings,
        coverage(root.getAsJsonObject("coverage")).withSharing(SharingJson.read(root)),
        ContextJson.notices(root),
        ExplorationJson.read(root),
        RowsJson.read(root),
        ScanJson.read(root));
  }

  private static Finding finding(JsonObject o) {
    JsonArray accesses = o.getAsJsonArray("accesses");
    return new Finding(
        text(o, "id"),
        text(o, "variable"),
        Keyed.parse(Kind.class, text(o, "kind")),
        o.has("index") ? o.get("index").getAsInt() : -1,
        Keyed.parse(Confidence.class, text(o, "confidence")),
        o.has("level") ? o.get("level").getAsInt() : 0,
        textIfPresent(o, "accuracy"),
        RaceClass.ofKey(text(o, "class")),
        textIfPresent(o, "reason"),
        o.get("rank").getAsInt(),
        o.get("count").getAsLong(),
        !o.get("suppressed").getAsBoolean()
            ? null
            : o.has("suppression") ? text(o, "suppression") : "",
        JsonMembers.isSet(o, "caught"),
        access(accesses.get(0).getAsJsonObject()),
        access(accesses.get(1).getAsJsonObject()),
        ContextJson.finding(o));
  }

  private static FindingAccess access(JsonObject o) {
    return new FindingAccess(
        text(o, "kind").equals("write"),
        text(o, "thread"),
        optionalStrings(o, "locks"),
        !o.has("locksKnown") || o.get("locksKnown").getAsBoolean(),
        optionalStrings(o, "stack"),
        !o.has("wholeStack") || o.get("wholeStack").getAsBoolean(),
        optionalStrings(o, "startedAt"),
        textIfPresent(o, "operation"),
        textIfPresent(o, "synchronization"),
        textIfPresent(o, "site"),
        textIfPresent(o, "value"),
        textIfPresent(o, "replaced"),
        ContextJson.access(o));
  }

  private static Coverage coverage(JsonObject o) {
    List<Untouched> untouched = new ArrayList<>();
    for (JsonObject u : JsonMembers.objects(o, "untouched")) {
      untouched.add(new Untouched(text(u, "class"), text(u, "reason")));
    }
    List<Unmodelled> unmodelled = new ArrayList<>();
    for (JsonObject u : JsonMembers.objects(o, "unmodelled")) {
      unmodelled.add(
          new Unmodelled(
              text(u, "method"), u.has("site") ? text(u, "site") : "", u.get("calls").getAsLong()));
    }
    return new Coverage(
        o.get("classes").getAsInt(),
        untouched,
        unmodelled,
        o.get("dropped").getAsLong(),
        o.has("retiredSites")
            ? new FastCoverage(o.get("retiredSites").getAsLong(), o.get("rearmings").getAsLong())
            : null,
        null);
  }
}
