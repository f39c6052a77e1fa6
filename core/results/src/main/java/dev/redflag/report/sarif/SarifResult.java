package dev.redflag.report.sarif;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import dev.redflag.analysis.finding.Finding;
import dev.redflag.analysis.finding.Finding.Confidence;
import dev.redflag.analysis.finding.Printable;
import dev.redflag.analysis.finding.Problem;
import dev.redflag.analysis.finding.Result;
import dev.redflag.report.source.Excerpt;
import dev.redflag.report.source.Frame;
import dev.redflag.report.source.Repository;
import dev.redflag.report.source.SourceRoots;
import dev.redflag.report.text.Description;
import dev.redflag.text.Secrets;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * One result in SARIF, with one flow per lane. Every location has a physical location, because code
 * scanning rejects the whole file otherwise.
 *
 * <p>A project's race is located at the innermost frame whose source is known. A dependency's race
 * is located where the build declares the dependency, because the code that calls it is correct. An
 * access in a dependency whose callers were not recorded is located there too. If no file is known,
 * the path is derived from the package.
 */
@NullMarked
final class SarifResult {
  private static final int MAX_STEPS = 100;
  private static final int MAX_TEXT = 4_000;
  private static final int CONTEXT_LINES = 3;

  private final Result result;
  private final SourceRoots sources;
  private final Secrets secrets;

  private SarifResult(Result result, SourceRoots sources, Secrets secrets) {
    this.secrets = secrets;
    this.result = result;
    this.sources = sources;
  }

  static JsonObject of(Result result, SourceRoots sources, Secrets secrets) {
    return new SarifResult(result, sources, secrets).tree();
  }

  @SuppressWarnings("EnumOrdinal") // The report lists its rules in the order of the constants.
  private JsonObject tree() {
    JsonObject tree = new JsonObject();
    JsonObject fingerprints = new JsonObject();
    if (result instanceof Finding finding) {
      tree.addProperty("ruleId", SarifReport.ruleId(finding.raceClass()));
      tree.addProperty("ruleIndex", finding.raceClass().ordinal());
      fingerprints.addProperty("redflagFinding/v1", finding.id());
      fingerprints.addProperty("redflagRace/v1", Problem.fingerprint(finding));
      fingerprints.addProperty("redflagProblem/v1", Problem.of(finding));
    } else {
      SarifRule rule = SarifRule.of(result.family());
      tree.addProperty("ruleId", rule.id());
      fingerprints.addProperty(rule.fingerprint(), result.id());
    }
    tree.addProperty("level", level());
    Description description = Description.of(result);
    List<String> sentences = new ArrayList<>(List.of(description.title() + "."));
    sentences.addAll(description.facts());
    sentences.addAll(description.sentences());
    tree.add("message", message(String.join(" ", sentences)));
    tree.add("partialFingerprints", fingerprints);
    addLocations(tree, description);
    addFlows(tree);
    if (result instanceof Finding finding) {
      tree.addProperty(
          "occurrenceCount", Math.min(Integer.MAX_VALUE, Math.max(1, finding.count())));
      tree.add("properties", propertiesOf(finding));
    }
    return tree;
  }

  private String level() {
    if (result.family() == Result.Family.CANDIDATE
        || result.isInDependency()
        || result.isOftenHarmless()) {
      return "note";
    }
    return (result.confidence() == Confidence.PROVED || result.confidence() == Confidence.PREDICTED)
        ? "error"
        : "warning";
  }

  private JsonObject propertiesOf(Finding finding) {
    JsonObject properties = new JsonObject();
    properties.addProperty("origin", finding.context().origin().key());
    if (finding.context().jar() != null) {
      properties.addProperty("jar", finding.context().jar());
    }
    JsonArray tests = new JsonArray();
    finding.tests().stream().map(secrets::hideIn).forEach(tests::add);
    properties.add("tests", tests);
    return properties;
  }

  private void addLocations(JsonObject tree, Description description) {
    List<Result.Lane> stacks = result.interleaving().isEmpty() ? result.lanes() : List.of();
    String place = result.location();
    Result.Lane main =
        stacks.stream()
            .filter(lane -> lane.location().equals(place))
            .findFirst()
            .orElseGet(() -> Result.Lane.ofStack(description.sentence(), place, List.of(place)));
    tree.add("locations", array(locationOf(main)));
    JsonArray related = new JsonArray();
    if (result.family() == Result.Family.CANDIDATE) {
      JsonObject write = locationOf(stacks.get(0));
      write.addProperty("id", 1); // GitHub shows only linked locations.
      related.add(write);
      JsonObject message = tree.getAsJsonObject("message");
      message.addProperty(
          "text", message.get("text").getAsString() + " It conflicts with [this write](1).");
    } else {
      stacks.stream().skip(1).map(this::locationOf).distinct().forEach(related::add);
    }
    tree.add("relatedLocations", related);
  }

  private JsonObject locationOf(Result.Lane lane) {
    List<String> stack = lane.stack();
    Frame innermost = Frame.of(stack.isEmpty() ? "" : stack.get(0));
    if (!result.isInDependency()) {
      for (String line : stack) {
        Frame frame = Frame.of(line);
        String path = sources.path(frame);
        if (path != null) {
          return location(
              lane.name(),
              frame,
              physical(path, frame.line(), sources.excerpt(frame, CONTEXT_LINES)));
        }
      }
    }
    String jar = result instanceof Finding finding ? finding.context().jar() : null;
    Repository.Line declared = jar == null ? null : sources.declarationOf(jar);
    if (declared != null) {
      return location(lane.name(), innermost, physical(declared.path(), declared.number(), null));
    }
    Frame frame =
        (result.isInDependency() || stack.isEmpty()) ? innermost : Frame.of(lane.location());
    return location(lane.name(), frame, physical(guessedPath(frame), frame.line(), null));
  }

  /** Returns a path for a frame whose source file was not found. */
  private static String guessedPath(Frame frame) {
    if (frame.path() != null) {
      return frame.path();
    }
    String method = frame.method();
    if (method == null) {
      return "unknown-source";
    }
    return method.substring(0, method.lastIndexOf('.')).replaceFirst("\\$.*", "").replace('.', '/')
        + ".java";
  }

  private void addFlows(JsonObject tree) {
    JsonArray flows = new JsonArray();
    result.lanes().forEach(lane -> flows.add(flowOf(lane)));
    if (!flows.isEmpty()) {
      JsonObject codeFlow = new JsonObject();
      codeFlow.add("threadFlows", flows);
      tree.add("codeFlows", array(codeFlow));
    }
  }

  /** The frames of a stack trace that have no source are left out. */
  private JsonObject flowOf(Result.Lane lane) {
    JsonArray steps = new JsonArray();
    int outermost = lane.steps().size() - MAX_STEPS;
    for (int i = 0; i < lane.steps().size(); i++) {
      Result.Step step = lane.steps().get(i);
      Frame frame = Frame.of(step.location());
      String path = sources.isEmpty() && !frame.isOfJdk() ? frame.path() : sources.path(frame);
      if (step.number() > 0 && !step.location().isEmpty()) {
        JsonObject physical =
            physical(path == null ? guessedPath(frame) : path, frame.line(), null);
        JsonObject ordered = step(location(step.action(), frame, physical));
        ordered.addProperty("executionOrder", step.number());
        steps.add(ordered);
      } else if (path != null && i >= outermost) {
        steps.add(step(location(step.action(), frame, physical(path, frame.line(), null))));
      }
    }
    if (steps.isEmpty()) {
      steps.add(step(locationOf(lane)));
    }
    JsonObject flow = new JsonObject();
    flow.add("message", message(lane.name()));
    flow.add("locations", steps);
    return flow;
  }

  private static JsonObject step(JsonObject location) {
    JsonObject step = new JsonObject();
    step.add("location", location);
    return step;
  }

  private JsonObject location(String label, Frame frame, JsonObject physical) {
    JsonObject location = new JsonObject();
    location.add("physicalLocation", physical);
    if (frame.method() != null) {
      JsonObject logical = new JsonObject();
      logical.addProperty("fullyQualifiedName", frame.method());
      logical.addProperty("kind", "function");
      location.add("logicalLocations", array(logical));
    }
    location.add("message", message(label + ": " + frame.text()));
    return location;
  }

  private JsonObject physical(String path, int line, @Nullable Excerpt excerpt) {
    JsonObject artifact = new JsonObject();
    artifact.addProperty("uri", uri(path));
    artifact.addProperty("uriBaseId", "SRCROOT");
    JsonObject region = new JsonObject();
    region.addProperty("startLine", Math.max(1, line));
    JsonObject physical = new JsonObject();
    physical.add("artifactLocation", artifact);
    physical.add("region", region);
    if (excerpt != null) {
      region.add("snippet", plain(secrets.hideIn(excerpt.text())));
      JsonObject context = new JsonObject();
      context.addProperty("startLine", excerpt.first());
      context.addProperty("endLine", excerpt.first() + excerpt.lines().size() - 1);
      context.add("snippet", plain(secrets.hideIn(String.join("\n", excerpt.lines()))));
      physical.add("contextRegion", context);
    }
    return physical;
  }

  private JsonObject message(String text) {
    return message(text, secrets);
  }

  /**
   * Returns a message in which nothing is read as a link or a placeholder (SARIF 3.11.5, 3.11.6).
   */
  static JsonObject message(String text, Secrets secrets) {
    String line = Printable.of(secrets.hideIn(text));
    String cut = line.length() > MAX_TEXT ? line.substring(0, MAX_TEXT) + "..." : line;
    return plain(
        cut.replace("\\", "\\\\")
            .replace("[", "\\[")
            .replace("]", "\\]")
            .replace("{", "{{")
            .replace("}", "}}"));
  }

  private static JsonObject plain(String text) {
    JsonObject object = new JsonObject();
    object.addProperty("text", text);
    return object;
  }

  private static JsonArray array(JsonObject element) {
    JsonArray array = new JsonArray();
    array.add(element);
    return array;
  }

  /** Returns a relative path as a reference by RFC 3986. */
  private static String uri(String path) {
    try {
      String absolute = "/" + Printable.wellFormed(path).replaceFirst("^/+", "");
      return new URI(null, null, absolute, null).toASCIIString().substring(1).replace(":", "%3A");
    } catch (URISyntaxException e) {
      throw new IllegalArgumentException(path, e); // every text is a valid path after a slash
    }
  }
}
