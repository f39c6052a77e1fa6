package dev.redflag.instrument.roles;

import java.util.Set;

/**
 * What a method is for.
 *
 * @param facts what its annotations say, and those of the methods that it implements
 * @param access its access flags
 */
public record MethodRole(Purpose purpose, Guard guard, Set<RoleFact> facts, int access) {
  /** The role of a method whose class file cannot be read. */
  public static final MethodRole UNKNOWN =
      new MethodRole(Purpose.OPERATION, Guard.NONE, Set.of(), 0);

  /** When an application calls a method. */
  public enum Purpose {
    /** At any time, and in several threads at once. */
    OPERATION,
    /** To configure an object or a class: the method only stores its arguments or constants. */
    SETTER,
    /** A container calls it before it shares the object, or after the last use. */
    LIFECYCLE,
    /** Beside other operations, but never beside itself, like a scheduled task. */
    SERIAL,
    /** Perhaps only during start-up. Its name or its shape suggests that. */
    MAYBE_START_UP,
    /** Perhaps only once, first or last. Only a name such as {@code close} suggests that. */
    MAYBE_LIFECYCLE
  }

  /** The lock that is held around a method, although its code takes none. */
  public enum Guard {
    NONE,
    /** A container takes the read lock of the bean. */
    READ,
    /** A container takes the write lock of the bean. */
    WRITE,
    /** The method declares that its callers hold a lock. */
    CALLER
  }

  /** Returns true if a web server calls the method for requests. */
  public boolean handlesRequests() {
    return facts.contains(RoleFact.HANDLER);
  }

  /** Returns true if a container calls the method for requests, events or on a schedule. */
  public boolean isCalledByContainer() {
    return handlesRequests()
        || facts.contains(RoleFact.LISTENER)
        || facts.contains(RoleFact.SERIAL_TASK);
  }
}
