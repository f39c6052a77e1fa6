package dev.redflag.report.json;

import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import com.google.gson.stream.JsonWriter;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Converts the parts of a report that a session file holds as JSON. */
@NullMarked
final class EmbeddedJson {
  interface Members {
    void write(JsonWriter out) throws IOException;
  }

  private EmbeddedJson() {}

  static String toText(Members members) {
    StringWriter text = new StringWriter();
    try (JsonWriter out = new JsonWriter(text)) {
      out.setIndent(" ");
      members.write(out.beginObject());
      out.endObject();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return text.toString();
  }

  /** Returns null if the text is damaged. */
  static <T> @Nullable T ofText(String text, Function<JsonObject, @Nullable T> reader) {
    try {
      return reader.apply(JsonParser.parseString(text).getAsJsonObject());
    } catch (JsonParseException
        | IllegalStateException
        | IllegalArgumentException
        | UnsupportedOperationException e) {
      return null;
    }
  }
}
