package dev.redflag.report.html;

import dev.redflag.analysis.run.Sharing;
import dev.redflag.analysis.run.Sharing.ProjectClass;
import dev.redflag.analysis.scan.Scan;
import dev.redflag.report.source.Excerpt;
import dev.redflag.report.source.Frame;
import dev.redflag.report.source.SourceRoots;
import dev.redflag.report.text.ScanText;
import dev.redflag.report.text.SharingText;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Shows which classes of the project several threads have used, and which tests are missing. */
@NullMarked
final class SharingSection {
  private static final int SOURCE_CONTEXT = 3;

  private final SourceRoots sources;
  private final Html html;

  SharingSection(SourceRoots sources, Html html) {
    this.sources = sources;
    this.html = html;
  }

  void write(@Nullable Sharing sharing, @Nullable Scan scan, boolean withCounts)
      throws IOException {
    if (sharing != null && sharing.twins() != null) {
      new TwinsSection(html).write(sharing.twins(), withCounts);
    }
    html.markup("<h3 id=\"sharing\">Sharing</h3>\n");
    html.element(
        "p",
        "A race can be found only in code that two threads ran. "
            + (withCounts ? SharingText.of(sharing) : SharingText.withoutTests(sharing)));
    List<ProjectClass> untested = new ArrayList<>(sharing == null ? List.of() : sharing.untested());
    if (scan != null) {
      for (String remark : ScanText.remarks(scan, HtmlReport.A_PAGE)) {
        html.element("p", "Scan: " + remark);
      }
      untested.removeIf(
          type ->
              scan.open().stream()
                  .anyMatch(candidate -> candidate.className().equals(type.name())));
    }
    if (!untested.isEmpty()) {
      html.element("h4", "Written for several threads, but never shared");
    }
    for (ProjectClass type : untested) {
      writeUntested(type);
    }
    if (sharing == null || sharing.classes().isEmpty()) {
      return;
    }
    html.element("h4", "Classes by package");
    Map<String, List<ProjectClass>> packages = new TreeMap<>();
    for (ProjectClass type : sharing.classes()) {
      String name = type.name().substring(0, Math.max(0, type.name().lastIndexOf('.')));
      packages.computeIfAbsent(name, key -> new ArrayList<>()).add(type);
    }
    for (Map.Entry<String, List<ProjectClass>> entry : packages.entrySet()) {
      writePackage(entry.getKey(), entry.getValue());
    }
  }

  private void writeUntested(ProjectClass type) throws IOException {
    html.markup("<details class=\"untested\"><summary><code>")
        .text(type.name())
        .markup("</code></summary>\n<div class=\"body\">\n");
    if (!type.sharedState().isEmpty()) {
      html.element(
          "p",
          "It is meant to be shared, and changes "
              + String.join(", ", type.sharedState())
              + ". The option twins checks it with the existing tests.");
    }
    Frame frame = Frame.of(type.location());
    Excerpt excerpt = sources.excerpt(frame, SOURCE_CONTEXT);
    if (excerpt != null) {
      new FindingSection(html, sources).source(excerpt);
    }
    String method = frame.method() == null ? "<init>" : afterLastDot(frame.method());
    html.element("p", "A test with two threads looks like this. Fill in the dots:");
    String call = "shared." + (method.startsWith("<") ? "method" : method);
    html.element("pre", TestOutline.of(type.name(), call, call));
    html.markup("</div></details>\n");
  }

  private void writePackage(String name, List<ProjectClass> classes) throws IOException {
    long shared = classes.stream().filter(ProjectClass::shared).count();
    long untested = classes.stream().filter(ProjectClass::isUntested).count();
    html.markup("<details class=\"package\"><summary><code>")
        .text(name.isEmpty() ? "(default package)" : name)
        .markup("</code> ");
    html.text(
            shared
                + " of "
                + classes.size()
                + " shared"
                + (untested == 0 ? "" : "; " + untested + " to test"))
        .markup("</summary>\n");
    Table table = new Table(html, List.of("Class", "Shared", "Fields", "Tests", "Source"));
    for (ProjectClass type : classes) {
      table.row(
          List.of(
              afterLastDot(type.name()),
              stateOf(type),
              fieldsOf(type),
              String.join(", ", type.tests().stream().map(Table::shortName).toList()),
              sourceOf(type)));
    }
    table.end();
    html.markup("</details>\n");
  }

  private static String stateOf(ProjectClass type) {
    if (type.shared()) {
      return "yes";
    }
    if (type.synchronizes()) {
      return "never, although it synchronizes";
    }
    return type.isUntested() ? "never, although it is meant to be" : "not seen";
  }

  private static String fieldsOf(ProjectClass type) {
    List<String> parts = new ArrayList<>();
    for (Sharing.Use use : Sharing.Use.values()) {
      List<String> names =
          type.fields().keySet().stream().filter(field -> type.fields().get(field) == use).toList();
      if (!names.isEmpty()) {
        parts.add(0, use.key() + ": " + String.join(", ", names));
      }
    }
    return String.join("; ", parts);
  }

  private String sourceOf(ProjectClass type) {
    Frame frame = Frame.of(type.location());
    String found = sources.path(frame);
    return found == null ? Objects.requireNonNullElse(frame.path(), "") : found;
  }

  private static String afterLastDot(String name) {
    return name.substring(name.lastIndexOf('.') + 1);
  }
}
