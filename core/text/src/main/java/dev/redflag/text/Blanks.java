package dev.redflag.text;

/** White space, including the invisible characters that text picks up when it is copied. */
public final class Blanks {
  private Blanks() {}

  /** Returns true for spaces of any width, tabs and other ASCII control characters. */
  public static boolean isBlank(char c) {
    return c <= ' ' || (c >= 0xA0 && (Character.isSpaceChar(c) || isZeroWidth(c)));
  }

  private static boolean isZeroWidth(char c) {
    return c == 0x200B || c == 0x200E || c == 0x200F || c == 0x2060 || c == 0xFEFF;
  }

  /** Removes the blanks at both ends. */
  public static String strip(String text) {
    int from = 0;
    int to = text.length();
    while (from < to && isBlank(text.charAt(from))) {
      from++;
    }
    while (to > from && isBlank(text.charAt(to - 1))) {
      to--;
    }
    return text.substring(from, to);
  }

  /**
   * Strips the text, drops zero-width characters, and replaces other white space with plain spaces.
   */
  public static String normalize(String text) {
    String stripped = strip(text);
    StringBuilder out = new StringBuilder(stripped.length());
    for (int i = 0; i < stripped.length(); i++) {
      char c = stripped.charAt(i);
      if (!isZeroWidth(c)) {
        out.append(Character.isWhitespace(c) || Character.isSpaceChar(c) ? ' ' : c);
      }
    }
    return out.toString();
  }
}
