package dev.redflag.pairs.heap;

import org.jspecify.annotations.NullMarked;

/**
 * A set of run-time objects that the analysis does not distinguish.
 *
 * @param type the internal name of their class, or of a supertype unless the kind is {@code EXACT}
 */
@NullMarked
record HeapObject(Kind kind, String type) {
  enum Kind {
    /** The objects that one instruction allocates. */
    EXACT,
    /** The array copies that one call returns. */
    COPY,
    /** The iterators or collection views that one call returns. */
    VIEW,
    /** All objects of the type that unanalyzed code has created or received. */
    OUTSIDE
  }

  boolean isArray() {
    return type.startsWith("[");
  }

  boolean isOutside() {
    return kind == Kind.OUTSIDE;
  }
}
