package dev.redflag.analysis.finding;

/** Texts of the program, as a line of a report or a terminal can show them. */
public final class Printable {
  private Printable() {}

  /** A text without line breaks and control characters, which are written as in Java's source. */
  public static String of(String text) {
    for (int i = 0; i < text.length(); i++) {
      if (isControl(text.charAt(i))) {
        return escaped(text);
      }
    }
    return text;
  }

  /** Returns the text with U+FFFD in place of each unpaired surrogate, which no file can hold. */
  public static String wellFormed(String text) {
    char[] chars = null;
    for (int i = 0; i < text.length(); i++) {
      if (i + 1 < text.length() && Character.isSurrogatePair(text.charAt(i), text.charAt(i + 1))) {
        i++;
      } else if (Character.isSurrogate(text.charAt(i))) {
        chars = chars == null ? text.toCharArray() : chars;
        chars[i] = '\ufffd';
      }
    }
    return chars == null ? text : new String(chars);
  }

  private static String escaped(String text) {
    StringBuilder out = new StringBuilder(text.length() + 16);
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      switch (c) {
        case '\n' -> out.append("\\n");
        case '\r' -> out.append("\\r");
        case '\t' -> out.append("\\t");
        default -> {
          if (isControl(c)) {
            out.append("\\u").append(Integer.toHexString(0x10000 | c).substring(1));
          } else {
            out.append(c);
          }
        }
      }
    }
    return out.toString();
  }

  /** A control character, one that ends a line, or one that turns the direction of the text. */
  private static boolean isControl(char c) {
    return Character.isISOControl(c)
        || c >= '\u2028' && c <= '\u202e'
        || c >= '\u2066' && c <= '\u2069';
  }
}
