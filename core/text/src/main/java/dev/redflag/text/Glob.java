package dev.redflag.text;

/**
 * Matches names against patterns in which {@code *} stands for any characters and {@code ?} for
 * one. Class transformers call it, where compiling a regular expression would load classes.
 */
public final class Glob {
  private Glob() {}

  /** Returns true if the pattern matches the whole name. */
  public static boolean matches(String pattern, String name) {
    int next = 0;
    int afterStar = -1; // Only the latest asterisk ever needs to take more characters.
    int starEnd = 0;
    for (int at = 0; at < name.length() || next < pattern.length(); ) {
      int wanted = next < pattern.length() ? pattern.charAt(next++) : -1;
      if (wanted == '*') {
        afterStar = next;
        starEnd = at;
      } else if (at < name.length() && (wanted == '?' || wanted == name.charAt(at))) {
        at++;
      } else if (afterStar >= 0 && at < name.length()) {
        next = afterStar;
        at = ++starEnd;
      } else {
        return false;
      }
    }
    return true;
  }
}
