package dev.redflag.runtime.site;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class SiteIndexTest {
  private static int register(String field, String descriptor) {
    return Sites.register(new Site("a.B", "m", null, 1, 1, null, "a.B", field, descriptor, false));
  }

  @Test
  void returnsOnlyTheSitesOfAKeyAndSeesLaterOnes() {
    int first = register("indexed", "La/Indexed;");
    assertThat(SiteIndex.BY_NAME.ids("indexed")).containsExactly(first);

    for (int i = 0; i < 3_000; i++) {
      register("unrelated" + i, "I");
    }
    int second = register("indexed", "J");

    assertThat(SiteIndex.BY_NAME.ids("indexed")).containsExactlyInAnyOrder(first, second);
    assertThat(SiteIndex.BY_DESCRIPTOR.sites("La/Indexed;")).containsExactly(Sites.site(first));
    assertThat(SiteIndex.BY_NAME.ids("neverAccessed")).isEmpty();
  }
}
