package dev.redflag.it.real;

import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the names and addresses of other hosts in Java source code. It errs on the safe side. */
final class HostNames {
  private static final Pattern COMMENT_OR_STRING =
      Pattern.compile("(?s)/\\*.*?\\*/|//[^\\n]*+|'\\\\?\"'|\"(?:[^\"\\\\\\n]++|\\\\.)*+\"");

  /** Each pattern applies to the text of a string, and its first group is a host. */
  private static final Pattern[] IN_STRINGS = {
    Pattern.compile("(?:https?|ftp|rmi|ldap)://\\[?([\\w.:-]*[\\w])"),
    Pattern.compile("(?<![\\w.])(\\d{1,3}(?:\\.\\d{1,3}){3})(?![\\w.])"),
    Pattern.compile("(?i)^\\[?((?=.*::|(?:.*:){7})[0-9a-f:]{3,}+)(?:%\\w+)?]?$"),
    Pattern.compile(
        "(?<![\\w.])((?:[\\w-]++\\.)++(?:com|org|net|edu|gov|io|invalid|example|local|host))"
            + "(?![\\w.])")
  };

  private static final Pattern LOOKED_UP =
      Pattern.compile("(?:ByName|SocketAddress|new Socket|createUnresolved)\\(\\s*\"([^\"]+)\"");
  private static final Pattern OWN =
      Pattern.compile(
          "localhost(:.*)?|127\\..*|0\\.0\\.0\\.0|::[01]?|(0:){7}[01]|(java|sun|jdk)\\.(io|net)");

  private HostNames() {}

  /** Returns a host other than this one that the code names, if there is one. */
  static Optional<String> firstIn(String code) {
    Stream<MatchResult> inStrings =
        COMMENT_OR_STRING
            .matcher(code)
            .results()
            .map(MatchResult::group)
            .filter(token -> token.startsWith("\""))
            .map(literal -> literal.substring(1, literal.length() - 1))
            .flatMap(text -> Stream.of(IN_STRINGS).flatMap(host -> host.matcher(text).results()));
    return Stream.concat(inStrings, LOOKED_UP.matcher(code).results())
        .map(found -> found.group(1))
        .filter(host -> !OWN.matcher(host).matches())
        .findFirst();
  }
}
