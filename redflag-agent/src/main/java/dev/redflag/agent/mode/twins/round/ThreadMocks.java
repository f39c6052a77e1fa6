package dev.redflag.agent.mode.twins.round;

import dev.redflag.agent.tests.Reflective;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The mocks of static methods and constructors that one thread has open. Mockito applies them only
 * in that thread, so any other would run the real code. Callers have the hooks off.
 *
 * @param open by Mockito's thread-local variable, the thread's table of mocked classes
 */
public record ThreadMocks(Map<Object, Map<Object, Object>> open) {
  static final ThreadMocks NONE = new ThreadMocks(Map.of());

  /** Returns the mocks of the current thread. */
  @SuppressWarnings("unchecked")
  public static ThreadMocks ofCurrentThread() {
    IdentityHashMap<Object, Map<Object, Object>> open = new IdentityHashMap<>(2);
    for (Object constant : LibraryObjects.staticsOf("org.mockito.internal.util.MockUtil")) {
      for (Object maker :
          constant instanceof Map<?, ?> makers ? makers.values() : List.of(constant)) {
        Object inline =
            Objects.requireNonNullElse(
                Reflective.field(maker, "inlineDelegateByteBuddyMockMaker"), maker);
        for (String name : List.of("mockedStatics", "mockedConstruction", "mockedSingletons")) {
          Object local = Reflective.field(inline, name);
          if (local != null
              && Reflective.call(local, "get") instanceof Map<?, ?> table
              && !table.isEmpty()) {
            open.put(local, (Map<Object, Object>) table);
          }
        }
      }
    }
    return new ThreadMocks(open);
  }

  /**
   * Returns true for the {@code MockedStatic} or {@code MockedConstruction} of a mock that is open.
   */
  static boolean isOpenHandle(Object object) {
    return object.getClass().getName().startsWith("org.mockito.internal.Mocked")
        && (Reflective.declared(object.getClass(), "isClosed", 0) == null
            || Reflective.get(object, "isClosed").equals(false));
  }

  public boolean isEmpty() {
    return open.isEmpty();
  }

  /** Returns the present mocks, which stay open when their owner closes them. */
  ThreadMocks snapshot() {
    IdentityHashMap<Object, Map<Object, Object>> copy = new IdentityHashMap<>(2);
    open.forEach((local, table) -> copy.put(local, new HashMap<>(table)));
    return new ThreadMocks(copy);
  }

  /** Applies these mocks in the current thread, for the classes that it has not mocked itself. */
  void applyInCurrentThread() {
    open.forEach(
        (local, table) -> {
          Map<Object, Object> own = ofCurrentThread().open.get(local);
          if (own == null) {
            Reflective.call(local, "set", table);
          } else {
            table.forEach(own::putIfAbsent);
          }
        });
  }
}
