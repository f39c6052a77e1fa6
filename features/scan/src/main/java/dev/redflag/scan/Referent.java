package dev.redflag.scan;

import dev.redflag.instrument.effects.CodeStep;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What the walk knows about the object that a value refers to. */
sealed interface Referent
    permits ObjectPath,
        Referent.Untracked,
        Referent.Constant,
        Referent.View,
        Referent.Closure,
        Referent.Unfinished {
  /** An object whose accesses are not recorded. */
  enum Untracked implements Referent {
    UNKNOWN,
    /** The current thread has created it. */
    FRESH,
    NULL
  }

  /** An argument that may decide a branch. It is 0 for false and null, and 1 for true. */
  record Constant(int value) implements Referent {}

  /** An iterator, view or wrapper of a shared collection, or the read lock of a shared lock. */
  record View(ObjectPath of, boolean isReadOnly) implements Referent {}

  /** A lambda with its captured values, or an anonymous object or task with its arguments. */
  record Closure(CodeStep creation, List<Referent> captured) implements Referent {}

  /** The object of a constructor, as a closure has captured it. */
  record Unfinished(Referent instance) implements Referent {}

  /** Returns the shared object that a value is, or is a view of. */
  static @Nullable ObjectPath pathOf(Referent value) {
    return value instanceof View view ? view.of : value instanceof ObjectPath path ? path : null;
  }

  /** Returns what is known about a value that is one of two. */
  static Referent either(Referent one, Referent other) {
    if (one.equals(other) || yieldsTo(other, one)) {
      return one;
    }
    return yieldsTo(one, other) ? other : Untracked.UNKNOWN;
  }

  /** A new object in place of a variable's value is usually about to be stored there. */
  private static boolean yieldsTo(Referent weak, Referent strong) {
    return weak == Untracked.NULL
        || (weak == Untracked.FRESH && strong instanceof ObjectPath path && path.isReplaceable());
  }
}
