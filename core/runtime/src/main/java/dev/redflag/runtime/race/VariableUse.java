package dev.redflag.runtime.race;

import org.jspecify.annotations.NullMarked;

/** How the code uses a variable as a whole. That decides which repair removes the bug. */
@NullMarked
public enum VariableUse {
  /** Each method makes one access or one call. */
  SINGLE_STEPS,
  /** A method iterates over the collection, and the others make one call each. */
  LOOP,
  /** A method stores a new object in the field and then fills it, and the others only read it. */
  REPLACE_THEN_FILL,
  /** A method makes several steps that may belong together, or passes the object on. */
  UNCLEAR,
  /** A method tests the variable, and then uses or changes it. */
  CHECK_THEN_USE,
  /** A method holds the lock of its own instance, and uses the field of another one. */
  OTHER_INSTANCE
}
