package dev.redflag.runtime.jdk.objects.maps;

import dev.redflag.runtime.shadow.IdentityEntry;
import dev.redflag.runtime.shadow.IdentityTable;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Caches, per class, how map keys are compared. Two threads may compute the same answer. */
@NullMarked
final class KeyClass extends IdentityEntry {
  private static final class ByClass extends IdentityTable<KeyClass> {
    @Override
    protected KeyClass create(Object referent, int hash) {
      return new KeyClass(referent, hash);
    }
  }

  private static final ByClass BY_CLASS = new ByClass();

  /** 1 if the keys are distinguishable, -1 if they are not, and 0 if that is not known yet. */
  private byte distinguishable;

  private volatile long @Nullable [] comparedFields;

  private KeyClass(Object c, int hash) {
    super(c, hash);
  }

  static KeyClass of(Class<?> c) {
    return BY_CLASS.get(c);
  }

  /** Returns true if keys of the class are compared by identity or by known JDK code. */
  boolean isDistinguishable(Class<?> c) {
    byte known = distinguishable;
    if (known == 0) {
      known = (byte) (MapKeys.areTold(c) ? 1 : -1);
      distinguishable = known;
    }
    return known > 0;
  }

  /**
   * Returns the offsets of the reference fields that are compared, as in {@link MapKeys#fieldsOf}.
   */
  long[] comparedFields(Class<?> c) {
    long[] known = comparedFields;
    if (known == null) {
      known = MapKeys.fieldsOf(c);
      comparedFields = known;
    }
    return known;
  }
}
