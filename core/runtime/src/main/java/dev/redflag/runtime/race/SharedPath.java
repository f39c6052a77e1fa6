package dev.redflag.runtime.race;

import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * How the product shares the location of a race between twins.
 *
 * @param fields the qualified fields from the root to the object; at least one, the root first
 * @param isStatic whether the root is a static field, and not a field of a shared instance
 * @param narrowest the innermost field of main code that explains the race
 */
@NullMarked
public record SharedPath(List<String> fields, boolean isStatic, String narrowest) {
  /** Returns the first field. */
  public String root() {
    return fields.get(0);
  }
}
