package dev.redflag.analysis.suppress;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.analysis.finding.FindingId;
import dev.redflag.runtime.site.ExcusedSites;
import dev.redflag.runtime.site.Site;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SuppressedSitesTest {
  @TempDir Path directory;

  private static Site field(String method) {
    return new Site("a.Sum", method, null, 7, 0, null, "a.Sum", "total", "I", false);
  }

  private static Site element(String method) {
    return new Site("a.Sum", method, null, 7, 0, null, "int[]", null, null, false);
  }

  private ExcusedSites.Rules rules(String line, String annotated)
      throws IOException, SuppressionException {
    Path file = Files.writeString(directory.resolve("races.txt"), line);
    return Suppressions.read(List.of(file))
        .knowing(element -> element.equals(annotated) ? List.of("RacyByDesign") : List.of())
        .siteRules(type -> !annotated.isEmpty());
  }

  @Test
  void linesNameTheSitesOfTheirMethods() throws Exception {
    for (String line :
        List.of("Method a.Sum.reset", "Method a.*.res?t", "Race a.Sum.total a.Sum.reset *")) {
      assertThat(rules(line, "").tagsOf(field("reset")))
          .as(line)
          .containsExactly(ExcusedSites.ALWAYS);
      assertThat(rules(line, "").tagsOf(field("add"))).as(line).isEmpty();
    }
    assertThat(rules("Object int[]@a.Sum.reset", "").tagsOf(element("reset"))).isNotEmpty();
    assertThat(rules("Object int[]@a.Sum.reset", "").tagsOf(field("reset"))).isEmpty();
  }

  @Test
  void aPairOfMethodsGetsAPairOfTags() throws Exception {
    ExcusedSites.Rules rules = rules("Race a.Sum.total a.Sum.reset a.Sum.add", "");
    assertThat(rules.tagsOf(field("add"))).containsExactly(rules.tagsOf(field("reset"))[0] ^ 1);
    String id = FindingId.of("a.Sum.total", field("reset"), field("reset"));
    assertThat(rules("Finding " + id, "").tagsOf(field("reset"))).hasSize(2);
  }

  @Test
  void linesForAWholeVariableNameNoSite() throws Exception {
    for (String line :
        List.of("Field a.Sum.total", "Class a.Sum", "Race a.Sum.other a.Sum.reset *")) {
      assertThat(rules(line, "").tagsOf(field("reset"))).as(line).isEmpty();
    }
  }

  @Test
  void anAnnotationNamesAMethodWithItsLambdasOrTheArraysOfAClass() throws Exception {
    assertThat(rules("", "a.Sum.reset()").tagsOf(field("lambda$reset$0")))
        .containsExactly(ExcusedSites.ALWAYS);
    assertThat(rules("", "a.Sum.reset()").tagsOf(field("add"))).isEmpty();
    assertThat(rules("", "a.Sum").tagsOf(element("add"))).containsExactly(0, 1);
    assertThat(rules("", "a.Sum").tagsOf(field("add"))).isEmpty();
  }
}
