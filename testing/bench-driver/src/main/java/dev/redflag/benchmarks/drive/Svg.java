package dev.redflag.benchmarks.drive;

import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.NullMarked;

/** Writes an SVG picture. Colors are numbers in a palette. */
@NullMarked
public final class Svg {
  private static final List<String> COLORS =
      List.of("3b6ea5", "c8553d", "5b8c5a", "8e6c8a", "d9a441", "4f9d9d", "7a7a7a", "a05195");

  private final StringBuilder svg = new StringBuilder();

  public Svg(int width, int height) {
    add("<svg xmlns='http://www.w3.org/2000/svg' width='%d' height='%d'", width, height);
    add(
        "  font-family='sans-serif' font-size='11'><rect width='100%%' height='100%%' fill='#fff'/>");
  }

  public void text(double x, double y, String anchor, String text) {
    String escaped = text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
    add("<text x='%.1f' y='%.1f' text-anchor='%s'>%s</text>", x, y, anchor, escaped);
  }

  public void rect(double x, double y, double width, double height, int color) {
    add(
        "<rect x='%.1f' y='%.1f' width='%.1f' height='%.1f' fill='#%s'/>",
        x, y, width, height, rgb(color));
  }

  public void gridLine(double x1, double y1, double x2, double y2) {
    add("<line x1='%.1f' y1='%.1f' x2='%.1f' y2='%.1f' stroke='#ddd'/>", x1, y1, x2, y2);
  }

  public void polyline(String points, int color) {
    add("<polyline points='%s' fill='none' stroke='#%s' stroke-width='2'/>", points, rgb(color));
  }

  /** Draws one entry of a legend. */
  public void key(int x, int y, String label, int color) {
    rect(x, y, 10, 10, color);
    text(x + 14, y + 9, "start", label);
  }

  /** Returns the complete document. */
  public String end() {
    return svg + "</svg>\n";
  }

  private static String rgb(int color) {
    return COLORS.get(color % COLORS.size());
  }

  @SuppressWarnings("AnnotateFormatMethod") // Error Prone's annotations are not a dependency.
  private void add(String format, Object... values) {
    svg.append(String.format(Locale.ROOT, format, values)).append('\n');
  }
}
