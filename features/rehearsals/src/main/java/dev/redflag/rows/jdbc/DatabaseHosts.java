package dev.redflag.rows.jdbc;

import dev.redflag.text.Glob;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides which databases a rehearsal may use. It never looks a name up.
 *
 * @param named the patterns of the hosts that the user has allowed
 */
public record DatabaseHosts(List<String> named) {
  /** Stands for the host of a URL that does not show where the database is. */
  static final String UNKNOWN = "unknown";

  private static final Pattern EMBEDDED =
      Pattern.compile(
          "jdbc:(h2:(?!tcp:|ssl:)|hsqldb:(?!https?:|hsqls?:)|derby:(?!//)|sqlite:|duckdb:(?!md:|motherduck:)).*");
  private static final Pattern AUTHORITY =
      Pattern.compile("jdbc:[\\w:-]+?:(?:@?//|@)(?:[^/?;]*@)?([^/?;]*)(.*)");
  private static final Pattern LOOPBACK =
      Pattern.compile("localhost|127(\\.\\d{1,3}){3}|\\[(::1|0:0:0:0:0:0:0:1)]");

  /** Some drivers take the host from a parameter instead. */
  private static final Pattern HOST_PARAMETER =
      Pattern.compile("[?&;](?:pghost|host|servername|failoverpartner)=([^&;]*)");

  /** With one of these parameters, the driver may connect to any host. */
  private static final Pattern DETOUR =
      Pattern.compile("[?&;](socketfactory\\w*|service|socksproxyhost|cloudsqlinstance|dnssrv)=");

  /** Returns a host of a JDBC URL that is not allowed, or null if the database may be used. */
  @Nullable String refusedHostOf(String url) {
    String lower = url.toLowerCase(Locale.ROOT);
    Matcher authority = AUTHORITY.matcher(lower);
    if (EMBEDDED.matcher(lower).matches()) {
      return null;
    } else if (!authority.matches() || DETOUR.matcher(lower).find()) {
      return isAllowed(UNKNOWN) ? null : UNKNOWN;
    }
    List<String> inParameters =
        HOST_PARAMETER.matcher(authority.group(2)).results().map(match -> match.group(1)).toList();
    return Stream.concat(
            Stream.of(authority.group(1))
                .filter(hosts -> !hosts.isEmpty() || inParameters.isEmpty()),
            inParameters.stream())
        .flatMap(hosts -> Stream.of(hosts.split(",", -1)))
        .map(address -> address.replaceFirst("(?<!:):\\d+(:\\w+)?$", ""))
        .map(host -> host.isEmpty() ? UNKNOWN : host)
        .filter(host -> !isAllowed(host))
        .findFirst()
        .orElse(null);
  }

  private boolean isAllowed(String host) {
    return LOOPBACK.matcher(host).matches()
        || named.stream().anyMatch(pattern -> Glob.matches(pattern.toLowerCase(Locale.ROOT), host));
  }
}
