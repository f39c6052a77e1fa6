package dev.redflag.analysis.finding;

import dev.redflag.text.Keyed;
import dev.redflag.text.Secrets;
import org.jspecify.annotations.NullMarked;

/** A test, a method or a variable, and a clause that says why a report lists it. */
@NullMarked
public record Remark(String name, String reason, Cause cause) {
  /** The reasons that some decision distinguishes. */
  public enum Cause implements Keyed {
    /** A method reads nothing before it writes, so no second call can overtake the first. */
    NO_OVERLAP,
    OTHER
  }

  private static final int MAX_REASON = 300;

  public Remark {
    name = Printable.wellFormed(name);
    reason = Printable.wellFormed(reason);
  }

  public Remark(String name, String reason) {
    this(name, reason, Cause.OTHER);
  }

  /** Returns a failure as a reason: one line of limited length. */
  public static String reasonOf(Throwable failure) {
    // The reason may reach its report through a JVM that has other secrets.
    String reason =
        Secrets.ofThisJvm().hideIn(String.valueOf(failure)).strip().replaceAll("\\s+", " ");
    return reason.length() <= MAX_REASON ? reason : reason.substring(0, MAX_REASON) + "...";
  }
}
