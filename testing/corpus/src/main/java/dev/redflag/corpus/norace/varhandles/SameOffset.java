// row: 29
package dev.redflag.corpus.norace.varhandles;

import dev.redflag.corpus.Threads;
import dev.redflag.invisible.Barrier;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;

/** A static field is not taken for the field of its class's objects that has the same offset. */
@SuppressWarnings({"removal", "sunapi", "deprecation"})
public class SameOffset {
  /** Has so many fields that one lies where the static one does. */
  static final class Wide {
    static volatile long ready;
    long a, b, c, d, e, f, g, h, i, j, k, l, m, n, o, p, q, r, s, t, u, v, w, x, y, z;
  }

  static int value;

  public static void main(String[] args) throws Exception {
    Field theUnsafe = sun.misc.Unsafe.class.getDeclaredField("theUnsafe");
    theUnsafe.setAccessible(true);
    sun.misc.Unsafe unsafe = (sun.misc.Unsafe) theUnsafe.get(null);
    Wide wide = new Wide();
    for (Field field : Wide.class.getDeclaredFields()) {
      if (!Modifier.isStatic(field.getModifiers())) {
        unsafe.putLong(wide, unsafe.objectFieldOffset(field), 1);
      }
    }
    Field ready = Wide.class.getDeclaredField("ready");
    Threads.run(
        () -> {
          value = 1;
          unsafe.putLongVolatile(unsafe.staticFieldBase(ready), unsafe.staticFieldOffset(ready), 1);
          Barrier.signal(1);
        },
        () -> {
          Barrier.await(1);
          if (Wide.ready == 1) {
            value = 2;
          }
        });
  }
}
