package dev.redflag.twins.shared;

import dev.redflag.agent.mode.libraries.Library;
import dev.redflag.agent.mode.libraries.LibraryField;
import dev.redflag.agent.tests.Reflective;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * The mocks of static methods and constructors that one thread has open. Mockito applies them only
 * in that thread, so any other would run the real code. Callers have the hooks off.
 *
 * @param open by Mockito's thread-local variable, the thread's table of mocked classes
 */
public record ThreadMocks(Map<Object, Map<Object, Object>> open) {
  public static final ThreadMocks NONE = new ThreadMocks(Map.of());

  public static final String MOCK_UTIL = "org.mockito.internal.util.MockUtil";

  /** Why a test is not repeated if its mocks {@linkplain #areUnreadable are unreadable}. */
  public static final String UNREADABLE = Library.MOCKITO.unsupported() + " or its mock maker";

  private static final List<LibraryField> TABLES =
      List.of(
          LibraryField.STATIC_MOCKS, LibraryField.CONSTRUCTION_MOCKS, LibraryField.SINGLETON_MOCKS);

  /** Returns the mocks of the current thread. */
  @SuppressWarnings("unchecked")
  public static ThreadMocks ofCurrentThread() {
    IdentityHashMap<Object, Map<Object, Object>> open = new IdentityHashMap<>(2);
    for (Object maker : makers()) {
      for (LibraryField field : TABLES) {
        Object local = field.of(maker);
        if (local != null
            && Reflective.call(local, "get") instanceof Map<?, ?> table
            && !table.isEmpty()) {
          open.put(local, (Map<Object, Object>) table);
        }
      }
    }
    return new ThreadMocks(open);
  }

  /** Returns true if Mockito is in use, and may have static mocks that this class cannot see. */
  public static boolean areUnreadable() {
    List<Object> makers = makers();
    return makers.isEmpty()
        ? !LibraryObjects.staticsOf(MOCK_UTIL).isEmpty()
            && LibraryObjects.find("org.mockito.MockedStatic") != null
        : makers.stream().anyMatch(ThreadMocks::hidesMocks);
  }

  /** Returns true if a mock maker can mock static methods or constructors, and lacks the table. */
  public static boolean hidesMocks(Object given) {
    // The default maker before Mockito 5 declares both methods, but passes them to one that refuses
    // them.
    Object maker = Objects.requireNonNullElse(LibraryField.SUBCLASS_MAKER.of(given), given);
    return (declares(maker, "createStaticMock") && LibraryField.STATIC_MOCKS.of(maker) == null)
        || (declares(maker, "createConstructionMock")
            && LibraryField.CONSTRUCTION_MOCKS.of(maker) == null);
  }

  private static boolean declares(Object maker, String name) {
    return Stream.of(maker.getClass().getMethods())
        .anyMatch(method -> method.getName().equals(name) && !method.isDefault());
  }

  private static List<Object> makers() {
    Class<?> type = LibraryObjects.find("org.mockito.plugins.MockMaker");
    List<Object> makers = new ArrayList<>();
    for (Object constant : LibraryObjects.staticsOf(MOCK_UTIL)) {
      for (Object maker : constant instanceof Map<?, ?> all ? all.values() : List.of(constant)) {
        if (type != null && type.isInstance(maker)) {
          makers.add(Objects.requireNonNullElse(LibraryField.INLINE_MAKER.of(maker), maker));
        }
      }
    }
    return makers;
  }

  /**
   * Returns true for the {@code MockedStatic} or {@code MockedConstruction} of a mock that is open.
   */
  public static boolean isOpenHandle(Object object) {
    return object.getClass().getName().startsWith("org.mockito.internal.Mocked")
        && (Reflective.declared(object.getClass(), "isClosed", 0) == null
            || Reflective.get(object, "isClosed").equals(false));
  }

  /** Returns true if the static methods or the constructors of a class are mocked. */
  public boolean includes(Class<?> type) {
    return open.values().stream().anyMatch(table -> table.containsKey(type));
  }

  public boolean isEmpty() {
    return open.isEmpty();
  }

  /** Returns the present mocks, which stay open when their owner closes them. */
  public ThreadMocks snapshot() {
    IdentityHashMap<Object, Map<Object, Object>> copy = new IdentityHashMap<>(2);
    open.forEach((local, table) -> copy.put(local, new HashMap<>(table)));
    return new ThreadMocks(copy);
  }

  /**
   * Returns the present mocks, whose owner does not see the objects that another thread constructs.
   */
  public ThreadMocks unobservedSnapshot() {
    ThreadMocks copy = snapshot();
    copy.open.values().forEach(table -> table.replaceAll((type, mock) -> unobserved(mock)));
    return copy;
  }

  /** A construction mock is a lambda, which adds each new object to a list in its control. */
  private static Object unobserved(Object part) {
    String name = part.getClass().getName();
    if (name.startsWith("org.mockito.") && name.contains("$$Lambda")) {
      return ObjectFields.copyOf(part, ThreadMocks::unobserved);
    }
    return name.endsWith("ConstructionMockControl")
        ? ObjectFields.copyOf(part, inner -> inner instanceof List ? new ArrayList<>() : inner)
        : part;
  }

  /** Applies these mocks in the current thread, for the classes that it has not mocked itself. */
  public void applyInCurrentThread() {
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
