package dev.redflag.predict;

import dev.redflag.runtime.memory.Memory;
import dev.redflag.runtime.memory.RawValues;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Hashes the keys of containers without running the program's code. A key that defines {@code
 * equals} is hashed by the contents of its fields, and any other key by its identity.
 */
@NullMarked
final class KeyHash {
  private static final int DEPTH = 3;
  private static final int MAX_ELEMENTS = 32;
  private static final long MIX = 0x9E3779B97F4A7C15L;

  private record Member(long offset, char type) {}

  /** The fields that make up a value; none for a class that is compared by identity. */
  private static final ClassValue<List<Member>> MEMBERS =
      new ClassValue<>() {
        @Override
        protected List<Member> computeValue(Class<?> type) {
          try {
            return type.getMethod("equals", Object.class).getDeclaringClass() == Object.class
                ? List.of()
                : membersOf(type);
          } catch (NoSuchMethodException | LinkageError e) {
            return List.of();
          }
        }
      };

  private KeyHash() {}

  private static List<Member> membersOf(Class<?> type) {
    List<Member> members = new ArrayList<>();
    for (Class<?> c = type; c != null; c = c.getSuperclass()) {
      for (Field field : c.getDeclaredFields()) {
        boolean cached =
            Modifier.isTransient(field.getModifiers())
                || field.getName().toLowerCase(Locale.ROOT).startsWith("hash");
        if (!Modifier.isStatic(field.getModifiers())
            && (!cached || Modifier.isFinal(field.getModifiers()))) {
          members.add(
              new Member(
                  Memory.U.objectFieldOffset(field), field.getType().descriptorString().charAt(0)));
        }
      }
    }
    return members;
  }

  static long of(@Nullable Object key) {
    return of(key, DEPTH);
  }

  private static long of(@Nullable Object key, int depth) {
    if (key == null) {
      return 0;
    } else if (key instanceof Long number) {
      return number;
    } else if (key instanceof String text) {
      return text.isEmpty() ? 1 : ((text.hashCode() * MIX) + text.charAt(text.length() - 1));
    } else if (key instanceof Integer || key instanceof Character) {
      return key.hashCode();
    } else if (key.getClass().isArray()
        && depth > 0
        && depth < DEPTH
        && Array.getLength(key) <= MAX_ELEMENTS) {
      long hash = 1;
      for (int i = 0; i < Array.getLength(key); i++) {
        hash = (hash * MIX) + of(Array.get(key, i), depth - 1);
      }
      return hash;
    }
    List<Member> members =
        (depth < 0 || key instanceof Enum) ? List.of() : MEMBERS.get(key.getClass());
    long hash = System.identityHashCode(members.isEmpty() ? key : key.getClass());
    for (Member member : members) {
      hash = (hash * MIX) + valueOf(key, member, depth);
    }
    return hash;
  }

  private static long valueOf(Object key, Member member, int depth) {
    return RawValues.isReference(member.type())
        ? of(Memory.U.getReference(key, member.offset()), depth - 1)
        : RawValues.bits(key, member.offset(), member.type());
  }
}
