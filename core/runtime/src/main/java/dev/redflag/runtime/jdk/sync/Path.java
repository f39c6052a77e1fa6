package dev.redflag.runtime.jdk.sync;

import dev.redflag.runtime.memory.DeclaredFields;
import dev.redflag.runtime.memory.Memory;
import dev.redflag.runtime.site.ClassRecords;
import dev.redflag.runtime.thread.CallFrame;

/**
 * Which object a step is about: the receiver, the argument, the result, the current thread, or what
 * a chain of fields leads to from there. The fields are read by offset, found when first needed.
 */
public final class Path {
  private final Base base;

  /** Class that has the first field; null where it is looked for from the object's class up. */
  private final String declaring;

  private final String[] fields;

  /** What a global path leads to; null for the others. */
  private final Object global;

  /** Where the fields were found; null until first needed. Idempotent, hence racy. */
  private final Found[] found;

  /** Whether a missing field breaks the chain. Otherwise it is an error in the rule. */
  private final boolean optional;

  /** Where a path starts. */
  public enum Base {
    SELF,
    ARGUMENT,
    RESULT,
    /** A name that stands for something there is one of in the JVM. */
    GLOBAL,
    /** The argument; the receiver where that is null. */
    ARGUMENT_OR_SELF,
    /** The result; the receiver where that is null. */
    RESULT_OR_SELF,
    KEPT,
    THREAD
  }

  /** A field's place in the objects of a class and its subclasses. */
  private record Found(Class<?> in, long offset) {
    static final long MISSING = -1;
  }

  /** A path without fields. */
  public Path(Base base) {
    this(base, null);
  }

  /**
   * A path along fields.
   *
   * @param declaring binary name of the class that declares the first field, or null
   */
  public Path(Base base, String declaring, String... fields) {
    this(false, base, declaring, fields);
  }

  private Path(boolean optional, Base base, String declaring, String[] fields) {
    this.optional = optional;
    this.base = base;
    this.declaring = declaring;
    this.fields = fields;
    this.global = base == Base.GLOBAL ? Globals.of(fields[0]) : null;
    this.found = new Found[base == Base.GLOBAL ? 0 : fields.length];
  }

  /** Returns this path for a library whose other releases may lack one of the fields. */
  Path optional() {
    return new Path(true, base, declaring, fields);
  }

  /** The object, or null where the chain breaks. */
  public Object resolve(CallFrame f) {
    Object o =
        switch (base) {
          case SELF -> f.self;
          case ARGUMENT -> f.argument;
          case RESULT -> f.result;
          case GLOBAL -> global;
          case ARGUMENT_OR_SELF -> f.argument != null ? f.argument : f.self;
          case RESULT_OR_SELF -> f.result != null ? f.result : f.self;
          case KEPT -> f.kept;
          case THREAD -> Thread.currentThread();
        };
    return along(o);
  }

  /** The same, for a path from the receiver: {@link #isOfSelf}. */
  Object resolveFrom(Object self) {
    return along(self);
  }

  private Object along(Object from) {
    Object o = from;
    for (int i = 0; i < found.length && o != null; i++) {
      long offset = offset(i, o);
      o = offset == Found.MISSING ? null : Memory.U.getReferenceVolatile(o, offset);
    }
    return o;
  }

  private long offset(int i, Object o) {
    Found known = found[i];
    if (known == null || !known.in.isInstance(o)) {
      known = find(o.getClass(), i == 0 ? declaring : null, fields[i]);
      found[i] = known;
    }
    return known.offset;
  }

  private Found find(Class<?> from, String in, String name) {
    Class<?> first = in == null ? from : DeclaredFields.ownerNamed(from, in);
    for (Class<?> c = first; c != null; c = c.getSuperclass()) {
      if (ClassRecords.declares(c, name)) {
        return new Found(c, Memory.offset(c, name));
      }
    }
    if (optional) {
      return new Found(from, Found.MISSING);
    }
    throw new IllegalStateException("no field " + name + " in " + from.getName());
  }

  /** Whether this is the receiver itself. */
  boolean isSelf() {
    return base == Base.SELF && fields.length == 0;
  }

  /** Whether this begins at the receiver. */
  boolean isOfSelf() {
    return base == Base.SELF;
  }

  /** Whether this is the kept sync object itself. */
  boolean isKept() {
    return base == Base.KEPT && fields.length == 0;
  }

  @Override
  public String toString() {
    StringBuilder text = new StringBuilder(base.name().toLowerCase(java.util.Locale.ROOT));
    for (String f : fields) {
      text.append('.').append(f);
    }
    return text.toString();
  }
}
