package dev.redflag.predict;

import java.lang.ref.WeakReference;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Remembers the {@code Unobserved} constant of each class, without keeping the class alive. */
@NullMarked
final class Visibilities {
  /** Every virtual call asks for its receiver, and a {@code ClassValue} is too slow for that. */
  private final @Nullable Entry[] recent = new Entry[1 << 13];

  private final ClassValue<Entry> all;

  /** Shared without synchronization. A reference that seems empty is only a cache miss. */
  private static final class Entry extends WeakReference<Class<?>> {
    final int effect;

    Entry(Class<?> type, int effect) {
      super(type);
      this.effect = effect;
    }
  }

  Visibilities(ToIntFunction<Class<?>> compute) {
    all =
        new ClassValue<>() {
          @Override
          protected Entry computeValue(Class<?> type) {
            return new Entry(type, compute.applyAsInt(type));
          }
        };
  }

  private int slot(Class<?> type) {
    return System.identityHashCode(type) & (recent.length - 1);
  }

  /** Returns the constant of a class that was seen recently, or -1. It runs with the hooks on. */
  int find(Class<?> type) {
    Entry entry = recent[slot(type)];
    return (entry != null && entry.refersTo(type)) ? entry.effect : -1;
  }

  /** Returns the constant of a class. */
  int get(Class<?> type) {
    Entry entry = all.get(type);
    recent[slot(type)] = entry;
    return entry.effect;
  }
}
