package dev.redflag.production.runtime.sampling;

import dev.redflag.runtime.memory.Memory;
import dev.redflag.runtime.memory.RawValues;
import dev.redflag.runtime.race.RaceRecord.LocationKind;
import java.lang.reflect.Array;

/** A location that a thread is about to access: which memory it is, and what lies there. */
public final class Place {
  /** The object, the array, or what holds the static fields of a class. */
  public final Object holder;

  /** Offset in the holder; of an element its index. */
  private final long offset;

  /** The first character of its type's descriptor. */
  private final char type;

  /** What it is. */
  public final LocationKind kind;

  /** Its name in reports: {@code declaring.Class.field}, or the array's type. */
  public final String variable;

  /** Index of the element, or -1. */
  public final int index;

  /** False for a static field whose class initializer may still write it. */
  private final boolean initialized;

  /** What a call does to a JDK object; null for a field or an element. */
  private final CallPlaces.Effect call;

  Place(
      Object holder,
      long offset,
      char type,
      LocationKind kind,
      String variable,
      int index,
      boolean initialized) {
    this(holder, offset, type, kind, variable, index, initialized, null);
  }

  /** Creates the place of a JDK object's structure. */
  Place(Object object, String name, CallPlaces.Effect call) {
    this(object, 0, 'J', LocationKind.OBJECT, name, -1, true, call);
  }

  private Place(
      Object holder,
      long offset,
      char type,
      LocationKind kind,
      String variable,
      int index,
      boolean initialized,
      CallPlaces.Effect call) {
    this.call = call;
    this.initialized = initialized;
    this.holder = holder;
    this.offset = offset;
    this.type = type;
    this.kind = kind;
    this.variable = variable;
    this.index = index;
  }

  /** Returns true if the access is certain to write, given whether its instruction is a write. */
  boolean isWritten(boolean byInstruction) {
    return call == null ? byInstruction : call == CallPlaces.Effect.WRITES;
  }

  /** Returns true if the access may write, given whether its instruction is a write. */
  public boolean mayBeWritten(boolean byInstruction) {
    return call == null ? byInstruction : call != CallPlaces.Effect.READS;
  }

  /** Whether both are the same memory. */
  public boolean is(Place other) {
    return holder == other.holder && offset == other.offset && kind == other.kind;
  }

  /**
   * Whether an access with these operands may be to this memory; quick, for all that come by.
   *
   * @param base as of {@link SiteProbe#read}
   * @param accessed as of {@link SiteProbe#read}
   */
  public boolean mayBe(Object base, int accessed) {
    if (call != null) {
      return accessed <= CallPlaces.INDEX; // the receiver may be a view of the holder
    }
    return kind == LocationKind.STATIC
        ? base instanceof Class
        : holder == base && accessed == index;
  }

  /** What lies there now, for {@link #changed}: a reference, or the bits of a number. */
  public Object snapshot() {
    if (call != null) {
      return CallPlaces.fingerprint(holder);
    }
    if (kind == LocationKind.ARRAY) {
      return Array.get(holder, index);
    }
    return isReference()
        ? Memory.U.getReference(holder, offset)
        : (Object) RawValues.bits(holder, offset, type);
  }

  /** Whether two snapshots of this memory differ, and no class initializer can be the cause. */
  public boolean changed(Object before, Object after) {
    return initialized && (isReference() ? before != after : !before.equals(after));
  }

  /** Whether what lies there is a reference. */
  public boolean isReference() {
    return RawValues.isReference(type);
  }

  /** What lies there now, as a report shows it. */
  public String content() {
    if (call != null) {
      return null;
    }
    if (isReference()) {
      return shown(snapshot());
    }
    return kind == LocationKind.ARRAY ? element() : shown(RawValues.bits(holder, offset, type));
  }

  private String element() {
    return switch (type) {
      case 'C' -> shown(Array.getChar(holder, index));
      case 'F', 'D', 'Z' -> Array.get(holder, index).toString();
      default -> Long.toString(Array.getLong(holder, index));
    };
  }

  /** A primitive value of this location's type, given by its bits, as a report shows it. */
  public String shown(long bits) {
    return type == 'C' ? shown((char) bits) : RawValues.format(type, bits);
  }

  private static String shown(char c) {
    return Character.isISOControl(c)
        ? "'\\u".concat(Integer.toHexString(0x10000 | c).substring(1)).concat("'")
        : "'".concat(Character.toString(c)).concat("'");
  }

  /** A reference as a report shows it: no method of the program's own is called for it. */
  public String shown(Object value) {
    return value == null
        ? "null"
        : value
            .getClass()
            .getTypeName()
            .concat("@")
            .concat(Integer.toHexString(System.identityHashCode(value)));
  }
}
