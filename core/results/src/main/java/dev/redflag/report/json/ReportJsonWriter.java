package dev.redflag.report.json;

import com.google.gson.stream.JsonWriter;
import dev.redflag.text.Secrets;
import java.io.IOException;
import java.io.Writer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Writes the JSON of a report, whose strings hold none of this JVM's {@link Secrets}. */
@NullMarked
public final class ReportJsonWriter extends JsonWriter {
  private final Secrets secrets = Secrets.ofThisJvm();

  public ReportJsonWriter(Writer out) {
    super(out);
  }

  @Override
  public JsonWriter value(@Nullable String value) throws IOException {
    return super.value(value == null ? null : secrets.hideIn(value));
  }
}
