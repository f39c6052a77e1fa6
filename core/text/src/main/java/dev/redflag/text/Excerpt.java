package dev.redflag.text;

/** Quotes input in messages, which must stay short and must not control the terminal. */
public final class Excerpt {
  private static final int LENGTH = 160;

  private Excerpt() {}

  /** Returns the start of the text, with invisible characters written as Unicode escapes. */
  public static String of(String text) {
    StringBuilder out = new StringBuilder();
    int i = 0;
    while (i < text.length() && out.length() < LENGTH) {
      int c = text.codePointAt(i);
      i += Character.charCount(c);
      if (isInvisible(c)) {
        out.append("\\u").append(Integer.toHexString(0x10000 | c).substring(1));
      } else {
        out.appendCodePoint(c == '\t' ? ' ' : c);
      }
    }
    return out.append(i < text.length() ? "..." : "").toString();
  }

  /** Returns {@link #of} in single quotes. */
  public static String quoted(String text) {
    return "'" + of(text) + "'";
  }

  private static boolean isInvisible(int c) {
    return switch (Character.getType(c)) {
      case Character.CONTROL,
          Character.FORMAT,
          Character.SURROGATE,
          Character.LINE_SEPARATOR,
          Character.PARAGRAPH_SEPARATOR ->
          c != '\t' && Character.isBmpCodePoint(c);
      default -> false;
    };
  }
}
