package dev.redflag.runtime.memory;

import jdk.internal.vm.annotation.DontInline;

/**
 * An instance field that is known by its name alone. To ask the VM for it takes microseconds, so
 * the answers are kept for classes of the boot loader, which never go.
 */
public final class NamedField {
  private record Declared(Class<?> in, long offset, Declared next) {}

  private final String name;

  /** A list that is written racily; what is lost is found again. */
  private volatile Declared found;

  public NamedField(String name) {
    this.name = name;
  }

  /**
   * The offset of the field in an object, in bytes: of the uppermost class that declares one, since
   * a subclass may hide it by a field of its own.
   *
   * @throws NoSuchFieldError where the object has none
   */
  public long offsetIn(Object of) {
    for (Declared known = found; known != null; known = known.next) {
      if (known.in.isInstance(of)) {
        return known.offset;
      }
    }
    return find(of.getClass());
  }

  @DontInline
  private long find(Class<?> from) {
    Declared uppermost = uppermost(from);
    if (uppermost == null) {
      throw new NoSuchFieldError(from.getName() + "." + name);
    }
    if (uppermost.in.getClassLoader() == null) {
      found = uppermost;
    }
    return uppermost.offset;
  }

  /** Searches from the top, so that a field of the JDK needs no reflection on a program's class. */
  private Declared uppermost(Class<?> c) {
    Declared above = c.getSuperclass() == null ? null : uppermost(c.getSuperclass());
    return above == null && DeclaredFields.has(c, name)
        ? new Declared(c, Memory.offset(c, name), found)
        : above;
  }
}
