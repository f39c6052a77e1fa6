package dev.redflag.runtime.shadow;

import dev.redflag.runtime.memory.InjectedFields;
import dev.redflag.runtime.memory.Memory;
import jdk.internal.vm.annotation.DontInline;
import jdk.internal.vm.annotation.ForceInline;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Finds the injected field in which an object can hold an entry of an {@link EmbeddingTable}. */
@NullMarked
public final class EntryFields {
  /** The name of the injected field. */
  public static final String NAME = "$redflag$entry";

  /** The offset for a class that neither declares nor inherits the field. */
  static final long NONE = -1;

  private static final int RECENT_SIZE = 1 << 10;

  /** Accessed without synchronization. A thread that does not see a referent yet just misses. */
  private static final @Nullable Layout[] RECENT = new Layout[RECENT_SIZE];

  private static final Layouts LAYOUTS = new Layouts();

  private EntryFields() {}

  /** The offset of the field in the instances of a class, which is the referent. */
  private static final class Layout extends IdentityEntry {
    final long offset;

    Layout(Object type, int hash, long offset) {
      super(type, hash);
      this.offset = offset;
    }
  }

  private static final class Layouts extends IdentityTable<Layout> {
    Layouts() {
      Sweeper.add(this);
    }

    @Override
    protected Layout create(Object type, int hash) {
      Class<?> c = (Class<?>) type;
      while (c != null && neverDeclaresField(c)) { // Avoids the cost of a failed lookup.
        c = c.getSuperclass();
      }
      long offset = c == null ? NONE : InjectedFields.inheritedOffset(c, NAME, Object.class);
      return new Layout(type, hash, offset);
    }
  }

  /** Returns true if an object has the field. */
  @ForceInline
  public static boolean isIn(Object object) {
    return offsetIn(object) != NONE;
  }

  /** Returns true if a loaded class itself declares the field. */
  public static boolean isDeclaredBy(Class<?> c) {
    return InjectedFields.offset(c, NAME, Object.class) != NONE;
  }

  /** Returns the offset of an object's field, or {@link #NONE}. */
  @ForceInline
  static long offsetIn(Object object) {
    Class<?> type = object.getClass();
    Layout layout = RECENT[Memory.peekHash(type) & (RECENT_SIZE - 1)];
    return layout != null && layout.isFor(type) ? layout.offset : lookUp(type);
  }

  @DontInline
  private static long lookUp(Class<?> type) {
    Layout layout = LAYOUTS.get(type);
    RECENT[layout.hash & (RECENT_SIZE - 1)] = layout;
    return layout.offset;
  }

  private static boolean neverDeclaresField(Class<?> c) {
    return c.getModule().equals(Object.class.getModule())
        && !c.getName().startsWith("java.util.concurrent.");
  }
}
