package dev.redflag.predict.runtime.race;

import dev.redflag.runtime.site.Site;
import dev.redflag.runtime.site.Sites;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Resolves site numbers, which differ between a live run and a trace. */
@NullMarked
public interface SiteTable {
  /** The sites of this JVM. */
  SiteTable LIVE =
      new SiteTable() {
        @Override
        public @Nullable Site site(int number) {
          return Sites.site(number);
        }
      };

  /** Returns the site with a number, or null if it is not known. */
  @Nullable Site site(int number);

  /** Returns " at " and the source position of a site, or an empty string. */
  default String at(int number) {
    Site site = site(number);
    return site == null ? "" : " at " + site.frame();
  }
}
