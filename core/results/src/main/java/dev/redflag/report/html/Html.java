package dev.redflag.report.html;

import dev.redflag.text.Markup;
import dev.redflag.text.Secrets;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Writes HTML: markup as it is, and texts so that nothing in them is taken for markup. */
final class Html {
  /** Keeps a page from loading anything: it is one file. */
  private static final String POLICY =
      "default-src 'none'; style-src 'unsafe-inline'; script-src 'unsafe-inline'";

  private final Writer out;
  private final Secrets secrets = Secrets.ofThisJvm();

  Html(Writer out) {
    this.out = out;
  }

  /** Begins a page. */
  void begin(String title) throws IOException {
    markup("<!DOCTYPE html>\n<html lang=\"en\">\n<head>\n<meta charset=\"utf-8\">\n");
    markup("<meta http-equiv=\"Content-Security-Policy\" content=\"" + POLICY + "\">\n");
    markup("<meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">\n");
    element("title", title);
    markup("<style>\n").markup(resource("report.css"));
    markup("</style>\n</head>\n<body>\n<header>\n");
    element("h1", title);
  }

  /** Ends a page; with the script, or without. */
  void end(boolean script) throws IOException {
    if (script) {
      markup("<script>\n").markup(resource("report.js")).markup("</script>\n");
    }
    markup("</body>\n</html>\n");
    out.flush();
  }

  private static String resource(String name) throws IOException {
    try (InputStream in = Html.class.getResourceAsStream(name)) {
      if (in == null) {
        throw new FileNotFoundException(name);
      }
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  /** Writes markup as it is. */
  Html markup(String markup) throws IOException {
    out.write(markup);
    return this;
  }

  /** Writes a text, also as the value of an attribute in double quotes. */
  Html text(String plain) throws IOException {
    return markup(Markup.escape(secrets.hideIn(plain)));
  }

  /** Writes texts as a list. */
  Html list(List<String> items) throws IOException {
    markup("<ul>\n");
    for (String item : items) {
      element("li", item);
    }
    return markup("</ul>\n");
  }

  /** Writes a command after a label, with a button that copies it. */
  Html command(String label, String command) throws IOException {
    markup("<p class=\"command\">").text(label).markup(" <code>").text(command);
    return markup("</code> <button type=\"button\" hidden>Copy</button></p>\n");
  }

  /** Writes an element on a line of its own. */
  Html element(String name, String text) throws IOException {
    return markup("<" + name + ">").text(text).markup("</" + name + ">\n");
  }
}
