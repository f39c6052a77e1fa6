package dev.redflag.benchmarks.drive;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonObject;
import dev.redflag.benchmarks.Group;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Map;

/** Writes results as JSON: {@code rows}, {@code geomean}, and beside them how it was measured. */
final class JsonResults {
  private static final MathContext FOUR_DIGITS = new MathContext(4);
  private static final Gson GSON = new GsonBuilder().setPrettyPrinting().serializeNulls().create();

  private JsonResults() {}

  static String of(Results results, BenchOptions options, String jdkVersion) {
    JsonObject document = new JsonObject();
    document.addProperty("jdk", jdkVersion);
    document.addProperty("threads", options.threads());
    document.addProperty("forks", options.forks());
    document.addProperty("size", options.size().label());
    document.add("switches", GSON.toJsonTree(options.switches()));
    document.add("rows", GSON.toJsonTree(results.rows().stream().map(row -> toJson(row)).toList()));
    document.add("geomean", toJson(results.means(null)));
    JsonObject groups = new JsonObject();
    for (Group group : Group.values()) {
      groups.add(group.label(), toJson(results.means(group)));
    }
    document.add("groups", groups);
    document.add("failures", GSON.toJsonTree(results.failures()));
    return GSON.toJson(document) + "\n";
  }

  private static JsonObject toJson(Row row) {
    JsonObject object = new JsonObject();
    object.addProperty("benchmark", row.benchmark());
    object.addProperty("detector", row.detector());
    object.addProperty("base_ms", rounded(row.plain().medianMs()));
    object.addProperty("ms", rounded(row.woven().medianMs()));
    object.addProperty("slowdown", rounded(row.slowdown()));
    object.addProperty("memory_ratio", rounded(row.memoryRatio()));
    object.addProperty("warnings", row.warnings());
    object.addProperty("group", row.group().label());
    object.addProperty("size", row.size().label());
    object.addProperty("spread", rounded(row.woven().spread()));
    object.addProperty("slowdown_low", rounded(row.lowestSlowdown()));
    object.addProperty("slowdown_high", rounded(row.highestSlowdown()));
    object.addProperty("cpu_ratio", rounded(row.cpuRatio()));
    object.addProperty("heap_ratio", rounded(row.heapRatio()));
    object.add("variables", GSON.toJsonTree(row.woven().variables()));
    object.add("unexpected", GSON.toJsonTree(row.unexpected()));
    object.add("missed", GSON.toJsonTree(row.missed()));
    return object;
  }

  private static JsonObject toJson(Map<String, Results.Mean> means) {
    JsonObject object = new JsonObject();
    means.forEach(
        (detector, mean) -> {
          JsonObject values = new JsonObject();
          values.addProperty("slowdown", rounded(mean.slowdown()));
          values.addProperty("memory_ratio", rounded(mean.memoryRatio()));
          object.add(detector, values);
        });
    return object;
  }

  private static BigDecimal rounded(double value) {
    return new BigDecimal(value, FOUR_DIGITS);
  }
}
