package dev.redflag.rows.call;

import dev.redflag.agent.tests.Reflective;
import java.lang.ref.Reference;
import java.util.IdentityHashMap;
import java.util.Map;

/**
 * Reads the thread-local variables of a thread, wherever the program keeps them. The hooks are off.
 */
final class ThreadLocals {
  private ThreadLocals() {}

  /** Returns the variables that have a value in the current thread. It initializes none. */
  @SuppressWarnings("unchecked") // Each value returns to the variable that it came from.
  static Map<ThreadLocal<Object>, Object> ofCurrentThread() {
    IdentityHashMap<ThreadLocal<Object>, Object> values = new IdentityHashMap<>();
    Object locals = Reflective.field(Thread.currentThread(), "threadLocals");
    if (locals != null && Reflective.field(locals, "table") instanceof Object[] table) {
      for (Object slot : table) {
        Object value = slot == null ? null : Reflective.field(slot, "value");
        if (value != null
            && slot instanceof Reference<?> entry
            && entry.get() instanceof ThreadLocal<?> local) {
          values.put((ThreadLocal<Object>) local, value);
        }
      }
    }
    return values;
  }
}
