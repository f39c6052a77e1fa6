package dev.redflag.report.sarif;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import dev.redflag.analysis.finding.Advice;
import dev.redflag.analysis.finding.Evidence;
import dev.redflag.analysis.finding.Explanation;
import dev.redflag.analysis.finding.Finding;
import dev.redflag.analysis.finding.Finding.Confidence;
import dev.redflag.analysis.finding.FindingAccess;
import dev.redflag.analysis.finding.FindingContext;
import dev.redflag.analysis.finding.FindingContext.Origin;
import dev.redflag.analysis.finding.Printable;
import dev.redflag.analysis.finding.Problem;
import dev.redflag.analysis.finding.RaceClass;
import dev.redflag.report.source.Excerpt;
import dev.redflag.report.source.Frame;
import dev.redflag.report.source.Repository;
import dev.redflag.report.source.SourceRoots;
import dev.redflag.runtime.race.EvidenceRecord.Role;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * One finding as a SARIF result. Every location has a physical location, because code scanning
 * rejects the whole file otherwise.
 *
 * <p>A project's race is located at the innermost frame whose source is known. A dependency's race
 * is located where the build declares the dependency, because the code that calls it is correct. If
 * no file is known, the path is derived from the package.
 */
@NullMarked
final class SarifResult {
  private static final int MAX_STEPS = 100;
  private static final int MAX_TESTS = 5;
  private static final int MAX_TEXT = 4_000;
  private static final int CONTEXT_LINES = 3;

  private final Finding finding;
  private final SourceRoots sources;

  private SarifResult(Finding finding, SourceRoots sources) {
    this.finding = finding;
    this.sources = sources;
  }

  static JsonObject of(Finding finding, SourceRoots sources) {
    return new SarifResult(finding, sources).result();
  }

  /** Returns the rule for results that have no race pattern. */
  static JsonObject rule(String id, String title, String description, String help) {
    JsonObject rule = new JsonObject();
    rule.addProperty("id", id);
    rule.add("shortDescription", message(title));
    rule.add("fullDescription", message(description));
    rule.add("help", message(help));
    return rule;
  }

  private JsonObject result() {
    JsonObject result = new JsonObject();
    result.addProperty("ruleId", SarifReport.ruleId(finding.raceClass()));
    result.addProperty("ruleIndex", List.of(RaceClass.values()).indexOf(finding.raceClass()));
    result.addProperty("level", level());
    result.add("message", message(text()));
    JsonObject fingerprints = new JsonObject();
    fingerprints.addProperty("redflagFinding/v1", finding.id());
    fingerprints.addProperty("redflagRace/v1", Problem.fingerprint(finding));
    fingerprints.addProperty("redflagProblem/v1", Problem.of(finding));
    result.add("partialFingerprints", fingerprints);
    List<FindingAccess> parts = parts();
    result.add("locations", array(locationOf(parts.get(0))));
    JsonArray related = new JsonArray();
    parts.stream().skip(1).map(this::locationOf).distinct().forEach(related::add);
    result.add("relatedLocations", related);
    JsonArray flows = new JsonArray();
    parts.forEach(access -> flows.add(flowOf(access)));
    JsonObject codeFlow = new JsonObject();
    codeFlow.add("threadFlows", flows);
    result.add("codeFlows", array(codeFlow));
    result.addProperty(
        "occurrenceCount", Math.min(Integer.MAX_VALUE, Math.max(1, finding.count())));
    result.add("properties", properties());
    return result;
  }

  /**
   * Returns the accesses of a race, or the steps of another finding with the decisive one first.
   */
  private List<FindingAccess> parts() {
    List<Evidence.Step> steps = Evidence.of(finding).steps();
    if (steps.isEmpty()) {
      return finding.accesses();
    }
    return steps.stream()
        .sorted(Comparator.comparing(step -> step.role() != Role.WANTS && step.role() != Role.ACT))
        .map(
            step ->
                new FindingAccess(
                    true,
                    step.thread(),
                    List.of(),
                    false,
                    step.stack(),
                    true,
                    List.of(),
                    step.heading()))
        .toList();
  }

  private String label(FindingAccess access) {
    return Evidence.of(finding).steps().isEmpty()
        ? access.kind() + " by thread " + access.thread()
        : access.operation();
  }

  private String level() {
    if (finding.raceClass().benign() || isInDependency()) {
      return "note";
    }
    return (finding.confidence() == Confidence.PROVED
            || finding.confidence() == Confidence.PREDICTED)
        ? "error"
        : "warning";
  }

  private boolean isInDependency() {
    return finding.context().origin() == Origin.DEPENDENCY;
  }

  private String text() {
    FindingContext context = finding.context();
    StringBuilder text =
        new StringBuilder(finding.kind().title() + " on ").append(finding.variable());
    if (context.holder() != null) {
      text.append(", held in ").append(context.holder());
    }
    if (isInDependency()) {
      text.append(", inside the dependency ").append(context.jar());
    }
    text.append(". ").append(Explanation.of(finding));
    Evidence.of(finding).witness().forEach(step -> text.append(' ').append(step));
    List<String> tests = context.tests();
    if (!tests.isEmpty()) {
      text.append(tests.size() == 1 ? " Test: " : " Tests: ");
      text.append(String.join(", ", tests.subList(0, Math.min(tests.size(), MAX_TESTS))));
      text.append(tests.size() > MAX_TESTS ? " and more." : ".");
    }
    return text.append(" Fix: ").append(Advice.of(finding)).append('.').toString();
  }

  private JsonObject properties() {
    JsonObject properties = new JsonObject();
    properties.addProperty("origin", finding.context().origin().key());
    if (finding.context().jar() != null) {
      properties.addProperty("jar", finding.context().jar());
    }
    JsonArray tests = new JsonArray();
    finding.context().tests().forEach(tests::add);
    properties.add("tests", tests);
    return properties;
  }

  private JsonObject locationOf(FindingAccess access) {
    Frame innermost = Frame.of(access.stack().isEmpty() ? "" : access.stack().get(0));
    if (isInDependency()) {
      String jar = finding.context().jar();
      Repository.Line declared = jar == null ? null : sources.declarationOf(jar);
      if (declared != null) {
        return location(access, innermost, physical(declared.path(), declared.number(), null));
      }
    } else {
      for (String line : access.stack()) {
        Frame frame = Frame.of(line);
        String path = sources.path(frame);
        if (path != null) {
          return location(
              access, frame, physical(path, frame.line(), sources.excerpt(frame, CONTEXT_LINES)));
        }
      }
    }
    Frame frame =
        (isInDependency() || access.stack().isEmpty()) ? innermost : Frame.of(access.location());
    return location(access, frame, physical(guessedPath(frame), frame.line(), null));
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

  /** A flow runs from the outermost call to the access. Frames without a source are left out. */
  private JsonObject flowOf(FindingAccess access) {
    JsonArray steps = new JsonArray();
    for (int i = Math.min(access.stack().size(), MAX_STEPS) - 1; i >= 0; i--) {
      Frame frame = Frame.of(access.stack().get(i));
      String path = sources.isEmpty() && !frame.isOfJdk() ? frame.path() : sources.path(frame);
      if (path != null) {
        steps.add(step(location(access, frame, physical(path, frame.line(), null))));
      }
    }
    if (steps.isEmpty()) {
      steps.add(step(locationOf(access)));
    }
    JsonObject flow = new JsonObject();
    flow.add("message", message(label(access)));
    flow.add("locations", steps);
    return flow;
  }

  private static JsonObject step(JsonObject location) {
    JsonObject step = new JsonObject();
    step.add("location", location);
    return step;
  }

  private JsonObject location(FindingAccess access, Frame frame, JsonObject physical) {
    JsonObject location = new JsonObject();
    location.add("physicalLocation", physical);
    if (frame.method() != null) {
      JsonObject logical = new JsonObject();
      logical.addProperty("fullyQualifiedName", frame.method());
      logical.addProperty("kind", "function");
      location.add("logicalLocations", array(logical));
    }
    location.add("message", message(label(access) + ": " + frame.text()));
    return location;
  }

  /** Returns the location of a stack frame, with a message. */
  static JsonObject location(String frameText, String text, SourceRoots sources) {
    Frame frame = Frame.of(frameText);
    String path = sources.path(frame);
    JsonObject location = new JsonObject();
    location.add(
        "physicalLocation", physical(path == null ? guessedPath(frame) : path, frame.line(), null));
    location.add("message", message(text));
    return location;
  }

  private static JsonObject physical(String path, int line, @Nullable Excerpt excerpt) {
    JsonObject artifact = new JsonObject();
    artifact.addProperty("uri", uri(path));
    artifact.addProperty("uriBaseId", "SRCROOT");
    JsonObject region = new JsonObject();
    region.addProperty("startLine", Math.max(1, line));
    JsonObject physical = new JsonObject();
    physical.add("artifactLocation", artifact);
    physical.add("region", region);
    if (excerpt != null) {
      region.add("snippet", plain(excerpt.text()));
      JsonObject context = new JsonObject();
      context.addProperty("startLine", excerpt.first());
      context.addProperty("endLine", excerpt.first() + excerpt.lines().size() - 1);
      context.add("snippet", plain(String.join("\n", excerpt.lines())));
      physical.add("contextRegion", context);
    }
    return physical;
  }

  /**
   * Returns a message in which nothing is read as a link or a placeholder (SARIF 3.11.5, 3.11.6).
   */
  static JsonObject message(String text) {
    String line = Printable.of(text);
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

  static JsonArray array(JsonObject element) {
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
