package dev.redflag.production.instrument;

import static dev.redflag.instrument.ProloguesTest.verify;
import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.instrument.ProloguesTest.Weaver;
import dev.redflag.instrument.testing.Prologues;
import dev.redflag.production.instrument.escape.EscapeWeaver;
import dev.redflag.production.instrument.sampling.AccessSite;
import dev.redflag.production.instrument.sampling.SiteWeaver;
import dev.redflag.runtime.site.SiteName;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The JVM must verify the weavers' output for every construct before a {@code super()} call. */
class ProductionProloguesTest {
  @ParameterizedTest
  @EnumSource
  void hooksAtSingleSitesVerify(Prologues.Shape shape) throws IOException {
    Weaver weaver =
        (loader, name, bytes) -> {
          SiteWeaver sites = SiteWeaver.of(bytes);
          Map<AccessSite, Integer> armed = new HashMap<>();
          sites.accesses().stream()
              .filter(site -> site.bar() == null)
              .forEach(site -> armed.put(site, 1));
          return sites.weave(armed);
        };
    assertThat(verify(shape, weaver)).isEmpty();
  }

  @ParameterizedTest
  @EnumSource
  void escapeHooksVerify(Prologues.Shape shape) throws IOException {
    EscapeWeaver escape = new EscapeWeaver(name -> name.startsWith("java/"));
    Weaver weaver =
        (loader, name, bytes) -> {
          Map<SiteName, Integer> chosen = new HashMap<>();
          SiteWeaver.of(bytes).accesses().forEach(site -> chosen.put(site.name(), 0));
          return escape
              .weave(bytes, EscapeWeaver.Kind.MARKED, new EscapeWeaver.Chosen(chosen, true), null)
              .bytes();
        };
    assertThat(verify(shape, weaver)).isEmpty();
  }
}
