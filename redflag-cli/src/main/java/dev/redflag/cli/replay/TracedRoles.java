package dev.redflag.cli.replay;

import dev.redflag.cli.status.CommandException;
import dev.redflag.production.runtime.litehb.PairRoles;
import dev.redflag.runtime.site.SiteName;
import dev.redflag.runtime.site.SitePair;
import dev.redflag.trace.event.Event;
import dev.redflag.trace.event.Names;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** The roles of the sites of a trace, by the names of a pair. */
final class TracedRoles extends PairRoles {
  private final SitePair pair;
  private final Names names;

  /** By site, the write's role in the higher bits; once a site is looked at. */
  private final Map<Integer, Integer> known = new HashMap<>();

  /** The roles that some access had. */
  private int met;

  TracedRoles(SitePair pair, Names names) {
    this.pair = pair;
    this.names = names;
  }

  @Override
  public int of(int site, boolean write) {
    int roles = known.computeIfAbsent(site, s -> find(s, false) | find(s, true) << 2);
    int role = write ? roles >> 2 : roles & (FIRST | SECOND);
    met |= role;
    return role;
  }

  /** The site of the pair at which no access was made so far; null where there is none. */
  SiteName missing() {
    return (met & FIRST) == 0 ? pair.first() : (met & SECOND) == 0 ? pair.second() : null;
  }

  private int find(int site, boolean write) {
    Names.SiteName at = names.site(site);
    return of(pair, at.className(), at.method(), at.line(), at.index(), write);
  }

  /**
   * Narrows a first name that fits both reads and writes to its writes, because LiteHB records
   * accesses of one kind only.
   */
  static SitePair withOneKind(SitePair pair, TraceInput input, PrintWriter err) throws IOException {
    SiteName first = pair.first();
    if (first.kind() != null) {
      return pair;
    }
    Names names = new Names();
    TracedRoles roles = new TracedRoles(pair, names);
    Set<Boolean> kinds = new HashSet<>();
    try {
      input.read(
          names,
          event -> {
            if (event instanceof Event.Access access
                && (roles.of(access.site(), access.write()) & FIRST) != 0) {
              kinds.add(access.write());
            }
          });
    } catch (CommandException damaged) {
      // The replay stops at the same place and reports the damage.
    }
    if (kinds.size() < 2) {
      return pair;
    }
    err.println(
        "redflag: only the writes of the first site are checked; append #read to it to check"
            + " its reads.");
    return new SitePair(
        new SiteName(
            first.className(),
            first.method(),
            first.file(),
            first.line(),
            SiteName.Kind.WRITE,
            first.index()),
        pair.second());
  }
}
