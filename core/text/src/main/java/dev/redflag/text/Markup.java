package dev.redflag.text;

/** Escapes text for HTML and XML. The agent must also run in a JVM without the module java.xml. */
public final class Markup {
  private Markup() {}

  /** Returns a text for an element, or for an attribute in double quotes. */
  public static String escape(String plain) {
    return plain
        .replace("&", "&amp;")
        .replace("<", "&lt;")
        .replace(">", "&gt;")
        .replace("\"", "&quot;");
  }
}
