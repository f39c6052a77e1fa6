package dev.redflag.pairs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.pairs.code.CodeSource;
import dev.redflag.pairs.file.PairGroup;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HeldObjectsTest {
  @TempDir Path folder;

  @Test
  void callsArePairedByTheFieldThatHoldsTheCollection() throws IOException {
    StaticPairs.Result result =
        Program.pairs(
            folder,
            "new Thread(P::add).start(); look(); walk(); other();",
            "static final Map<String, String> MAP = new HashMap<>();",
            "static final List<String> LIST = new ArrayList<>(), OTHER = new ArrayList<>();",
            "static void add() { MAP.put(\"a\", \"b\"); LIST.add(\"a\"); }",
            "static void look() { MAP.get(\"a\"); }",
            "static void walk() { for (String s : LIST) { s.length(); } }",
            "static void other() { OTHER.size(); }");
    Map<String, List<String>> sites = new TreeMap<>();
    try (CodeSource code = new CodeSource(List.of(folder))) {
      for (PairGroup group : HeldObjects.regroup(code, result.pairs(), result.calls()).groups()) {
        sites.put(
            group.variable(),
            group.sites().stream()
                .map(site -> site.name().method() + " " + site.name().kind())
                .distinct()
                .toList());
      }
    }
    assertThat(sites).containsOnlyKeys("object in P.LIST", "object in P.MAP");
    assertThat(sites.get("object in P.MAP")).containsExactlyInAnyOrder("add write", "look read");
    assertThat(sites.get("object in P.LIST")).containsExactlyInAnyOrder("add write", "walk read");
  }
}
