package dev.redflag.runtime.handle;

import dev.redflag.runtime.memory.DeclaredFields;
import dev.redflag.runtime.memory.Memory;
import dev.redflag.runtime.memory.NamedField;
import dev.redflag.runtime.shadow.IdentityEntry;
import dev.redflag.runtime.shadow.IdentityTable;
import dev.redflag.runtime.site.SiteBindings;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.VarHandle;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import jdk.internal.vm.annotation.DontInline;

/**
 * Finds the locations that a handle stands for: from the fields of the JDK's handle classes, whose
 * names it knows (JDK 17 to 25), once a handle. Where a JDK has others, the handle's locations are
 * unknown, and its accesses pass unseen.
 */
public final class HandleTargets extends IdentityTable<HandleTargets.Entry> {
  private static final HandleTargets TABLE = new HandleTargets();

  /** No field lies beyond this offset, in bytes. */
  private static final int MAX_OFFSET = 1 << 21;

  private static final HandleTarget[] NONE = {};

  /**
   * Whether a method handle was made of a VarHandle: those that are none are told by their class.
   */
  private static volatile boolean adapted;

  /** Where a field updater has the offset of its field. */
  private static final NamedField UPDATED = new NamedField("offset");

  private HandleTargets() {}

  /** What is known of a handle, or of a class whose fields are accessed by their offsets. */
  static final class Entry extends IdentityEntry {
    /** Null until found; every thread finds the same. */
    volatile HandleTarget target;

    /** By offset, as far as found. Written racily: what is lost is found again. */
    volatile HandleTarget[] fields = NONE;

    /** The same for static fields, whose offsets may be those of the others. */
    volatile HandleTarget[] statics = NONE;

    Entry(Object referent, int hash) {
      super(referent, hash);
    }
  }

  @Override
  protected Entry create(Object referent, int hash) {
    return new Entry(referent, hash);
  }

  /**
   * The locations of an access by a VarHandle, MethodHandle, Field, Unsafe or segment, with its
   * coordinates.
   */
  public static HandleTarget of(Object handle, Object target, long offset) {
    if (handle instanceof VarHandle
        || handle instanceof Field
        || handle instanceof MethodHandle && mayAccess(handle)) {
      return of(handle);
    }
    if (handle instanceof MethodHandle) {
      return HandleTarget.NOTHING;
    }
    if (handle.getClass().getName().startsWith("jdk.internal.foreign.")) {
      return HandleTarget.SEGMENTS;
    }
    return target == null || target.getClass().isArray()
        ? HandleTarget.ofMemory(target)
        : at(target, offset);
  }

  private static HandleTarget of(Object handle) {
    Entry entry = TABLE.get(handle);
    HandleTarget known = entry.target;
    if (known == null) {
      known = locate(handle);
      entry.target = known;
    }
    return known;
  }

  @DontInline
  private static HandleTarget locate(Object handle) {
    if (handle instanceof VarHandle v) {
      return ofVarHandle(v);
    }
    if (handle instanceof Field f) {
      return ofField(f);
    }
    return handle instanceof MethodHandle m ? ofAccessor(m) : HandleTarget.NOTHING;
  }

  private static HandleTarget ofField(Field f) {
    HandleTarget.Kind kind =
        Modifier.isStatic(f.getModifiers()) ? HandleTarget.Kind.STATIC : HandleTarget.Kind.INSTANCE;
    return new HandleTarget(kind, SiteBindings.binding(f), f.getDeclaringClass(), 0, 0);
  }

  /** Whether a method handle is the getter or setter of a field, or may be made of a VarHandle. */
  private static boolean mayAccess(Object handle) {
    String name = handle.getClass().getName();
    return name.equals("java.lang.invoke.DirectMethodHandle$Accessor")
        || name.equals("java.lang.invoke.DirectMethodHandle$StaticAccessor")
        || adapted && TABLE.find(handle) != null;
  }

  /** Notes that a method handle accesses what a VarHandle stands for, in one mode. */
  public static void adapted(MethodHandle made, VarHandle from, int mode) {
    TABLE.get(made).target = of(from).in(mode);
    adapted = true;
  }

  private static HandleTarget ofVarHandle(VarHandle handle) {
    String name = handle.getClass().getName();
    if (name.endsWith(".LazyInitializingVarHandle")) {
      return of(reference(handle, "target"));
    }
    if (name.contains("$FieldInstance")) {
      Class<?> receiver = (Class<?>) reference(handle, "receiverType");
      return instance(receiver, longField(handle, "fieldOffset"));
    }
    if (name.contains("$FieldStatic")) {
      return ofStatic(reference(handle, "base"), longField(handle, "fieldOffset"));
    }
    if (name.endsWith("$Array")) {
      return HandleTarget.ELEMENTS;
    }
    if (name.contains(".VarHandleByteArrayAs")) {
      HandleTarget.Kind kind =
          name.endsWith("$ArrayHandle") ? HandleTarget.Kind.BYTES : HandleTarget.Kind.BUFFER;
      return new HandleTarget(kind, null, null, size(handle.varType()), 0);
    }
    boolean ofSegment =
        name.endsWith(".IndirectVarHandle")
            ? of(reference(handle, "target")).kind == HandleTarget.Kind.SEGMENT
            : name.contains("Segment");
    return ofSegment ? HandleTarget.SEGMENTS : HandleTarget.NOTHING;
  }

  private static int size(Class<?> primitive) {
    return primitive == long.class || primitive == double.class
        ? 8
        : primitive == int.class || primitive == float.class ? 4 : 2;
  }

  private static HandleTarget ofAccessor(MethodHandle handle) {
    Object member = reference(handle, "member");
    Class<?> owner = (Class<?>) reference(member, "clazz");
    boolean read = handle.type().returnType() != void.class;
    HandleTarget found =
        handle.getClass().getName().endsWith("$StaticAccessor")
            ? ofStatic(owner, longField(handle, "staticOffset"))
            : instance(owner, intField(handle, "fieldOffset"));
    boolean isVolatile = found.field != null && found.field.field.isVolatile();
    int mode = read ? AccessModes.READ : AccessModes.WRITE;
    if (isVolatile) {
      mode |= AccessModes.ATOMIC | (read ? AccessModes.ACQUIRE : AccessModes.RELEASE);
    }
    return found.in(mode);
  }

  /** The location in an object at an offset, as {@code Unsafe} has it. */
  private static HandleTarget at(Object base, long offset) {
    if (offset < 0 || offset > MAX_OFFSET) {
      return HandleTarget.NOTHING;
    }
    boolean isStatic = base instanceof Class<?>;
    Entry entry = TABLE.get(isStatic ? base : base.getClass());
    HandleTarget[] known = isStatic ? entry.statics : entry.fields;
    HandleTarget found = offset < known.length ? known[(int) offset] : null;
    return found != null ? found : firstAt(entry, base, (int) offset);
  }

  @DontInline
  private static HandleTarget firstAt(Entry entry, Object base, int offset) {
    HandleTarget found;
    if (base instanceof Class<?>) {
      found = ofStatic(base, offset);
      entry.statics = with(entry.statics, offset, found);
    } else {
      found = instance(base.getClass(), offset);
      entry.fields = with(entry.fields, offset, found);
    }
    return found;
  }

  private static HandleTarget[] with(HandleTarget[] known, int offset, HandleTarget found) {
    HandleTarget[] more = Arrays.copyOf(known, Math.max(known.length, offset + 1));
    more[offset] = found;
    return more;
  }

  @DontInline
  private static HandleTarget instance(Class<?> receiver, long offset) {
    for (Class<?> c = receiver; c != null; c = c.getSuperclass()) {
      for (Field f : c.getDeclaredFields()) {
        if (!Modifier.isStatic(f.getModifiers()) && Memory.U.objectFieldOffset(f) == offset) {
          return new HandleTarget(HandleTarget.Kind.INSTANCE, SiteBindings.binding(f), c, 0, 0);
        }
      }
    }
    return HandleTarget.NOTHING;
  }

  /** {@code base} is the class itself, on HotSpot. */
  private static HandleTarget ofStatic(Object base, long offset) {
    if (base instanceof Class<?> c) {
      for (Field f : c.getDeclaredFields()) {
        if (Modifier.isStatic(f.getModifiers()) && Memory.U.staticFieldOffset(f) == offset) {
          return new HandleTarget(HandleTarget.Kind.STATIC, SiteBindings.binding(f), c, 0, 0);
        }
      }
    }
    return HandleTarget.NOTHING;
  }

  /** The offset of the field that a field updater of {@code java.util.concurrent.atomic} is for. */
  public static long offsetOf(Object updater) {
    return Memory.U.getLong(updater, UPDATED.offsetIn(updater));
  }

  /** The index of the element that lies at an offset. */
  public static long indexOf(Object array, long offset) {
    return (offset - firstOffset(array)) / Memory.U.arrayIndexScale(array.getClass());
  }

  /** Returns the offset of the first element of an array. */
  public static long firstOffset(Object array) {
    Class<?> element = array.getClass().getComponentType();
    return element == long.class || element == double.class
        ? Memory.LONGS
        : element.isPrimitive() ? Memory.INTS : Memory.REFERENCES;
  }

  /** How many elements an access of that width covers. */
  public static int elements(Object array, int width) {
    return Math.max(1, width / Memory.U.arrayIndexScale(array.getClass()));
  }

  // ---- the JDK's own fields ---------------------------------------------------------------------

  static Object reference(Object of, String field) {
    return Memory.U.getReference(of, offset(of, field));
  }

  static int intField(Object of, String field) {
    return Memory.U.getInt(of, offset(of, field));
  }

  private static long longField(Object of, String field) {
    return Memory.U.getLong(of, offset(of, field));
  }

  private static long offset(Object of, String field) {
    long offset = DeclaredFields.inheritedOffset(of.getClass(), field);
    if (offset < 0) {
      throw new NoSuchFieldError(of.getClass().getName() + "." + field);
    }
    return offset;
  }
}
