package dev.redflag.production.runtime.sampling;

import dev.redflag.runtime.memory.DeclaredFields;
import dev.redflag.runtime.memory.Memory;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandleInfo;
import java.lang.invoke.MethodType;
import java.lang.reflect.Modifier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A field or method that the JVM has resolved by its name and descriptor, as it does for an
 * instruction. Reflection would ask the program's class loader for the types of all members.
 */
@NullMarked
public final class ResolvedMember {
  private static final Class<?> MEMBER = Memory.jdkClass("java.lang.invoke.MemberName");
  private static final long CLASS = Memory.offset(MEMBER, "clazz");
  private static final long NAME = Memory.offset(MEMBER, "name");
  private static final long TYPE = Memory.offset(MEMBER, "type");
  private static final long FLAGS = Memory.offset(MEMBER, "flags");

  // The flags of a MemberName hold its modifiers, its kind and its kind of reference.
  private static final int MODIFIERS = 0xffff;
  private static final int FIELD = 0x40000 | (MethodHandleInfo.REF_getField << 24);
  private static final int METHOD = 0x10000 | (MethodHandleInfo.REF_invokeSpecial << 24);

  /** The lookup mode that skips access checks. */
  private static final int TRUSTED = -1;

  private static final MethodHandle RESOLVE =
      find("resolve", MethodType.methodType(MEMBER, MEMBER, Class.class, int.class, boolean.class));
  private static final MethodHandle INSTANCE_OFFSET =
      find("objectFieldOffset", MethodType.methodType(long.class, MEMBER));
  private static final MethodHandle STATIC_OFFSET =
      find("staticFieldOffset", MethodType.methodType(long.class, MEMBER));

  static {
    // Links the calls, so that no hook has to.
    ResolvedMember sample = field(ResolvedMember.class, "member", "Ljava/lang/Object;");
    if (sample == null || sample.offset() != Memory.offset(ResolvedMember.class, "member")) {
      throw new IllegalStateException("this JVM does not resolve fields by their descriptors");
    }
  }

  private final Object member;

  private ResolvedMember(Object member) {
    this.member = member;
  }

  /** Returns the field that a class declares or inherits, or null. This links the class. */
  public static @Nullable ResolvedMember field(Class<?> named, String name, String descriptor) {
    return resolve(named, name, descriptor, FIELD);
  }

  /** Returns the method that a class declares or inherits, or null if it has none with code. */
  static @Nullable ResolvedMember method(Class<?> named, String name, String descriptor) {
    return resolve(named, name, descriptor, METHOD);
  }

  /** Returns the class or interface that declares the member. */
  public Class<?> declaringClass() {
    return (Class<?>) Memory.U.getReference(member, CLASS);
  }

  /** Returns the modifiers, as {@link Modifier} defines them. */
  public int modifiers() {
    return Memory.U.getInt(member, FLAGS) & MODIFIERS;
  }

  /** Returns the offset of a field in its object or, if it is static, in its declaring class. */
  long offset() {
    MethodHandle offset = Modifier.isStatic(modifiers()) ? STATIC_OFFSET : INSTANCE_OFFSET;
    try {
      return (long) offset.invokeExact(member);
    } catch (Throwable e) {
      throw new IllegalStateException(e);
    }
  }

  private static @Nullable ResolvedMember resolve(
      Class<?> named, String name, String descriptor, int flags) {
    try {
      Object query = Memory.U.allocateInstance(MEMBER);
      Memory.U.putReference(query, CLASS, named);
      Memory.U.putReference(query, NAME, name);
      Memory.U.putReference(query, TYPE, descriptor);
      Memory.U.putInt(query, FLAGS, flags);
      Object found = (Object) RESOLVE.invokeExact(query, (Object) null, TRUSTED, true);
      return found == null ? null : new ResolvedMember(found);
    } catch (LinkageError missing) {
      return null;
    } catch (Throwable e) {
      throw new IllegalStateException(e);
    }
  }

  private static MethodHandle find(String name, MethodType type) {
    try {
      return DeclaredFields.trustedLookup()
          .findStatic(Memory.jdkClass("java.lang.invoke.MethodHandleNatives"), name, type)
          .asType(type.erase());
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    }
  }
}
