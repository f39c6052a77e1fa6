package dev.redflag.twins.round;

import dev.redflag.agent.mode.libraries.LibraryField;
import dev.redflag.agent.tests.Reflective;
import dev.redflag.twins.shared.ObjectFields;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Gives each twin its own stubs and recorded calls for a mock that exists only once, such as one in
 * a Spring context. Mockito keeps both in the mock's handler. A mock is identified by its settings,
 * because a reset replaces the handler. Callers have the hooks off.
 */
public final class CommonMocks {
  /** The parts of a handler that stubbing and calls change. */
  private static final Set<String> MUTABLE =
      Set.of(
          "MockHandlerImpl",
          "InvocationContainerImpl",
          "DoAnswerStyleStubbing",
          "StubbedInvocationMatcher",
          "DefaultRegisteredInvocations",
          "SingleRegisteredInvocation");

  private static final class Handlers {
    final Object[] byTwin;

    /** The calls by other threads that the first twin has got, and the second has not yet. */
    final Set<List<Object>> unmatched = new HashSet<>();

    boolean isUsedBySecond;

    Handlers(Object first, Object second) {
      byTwin = new Object[] {first, second};
    }
  }

  /** The value is null for a mock that belongs to one twin. */
  private final IdentityHashMap<Object, @Nullable Handlers> bySettings = new IdentityHashMap<>();

  private boolean inTestMethod;

  /** Notes the handler of a mock that a twin has created or reset. */
  synchronized void addHandler(int twin, Object handler, Object settings) {
    Handlers known = bySettings.get(settings);
    if (known != null) {
      known.byTwin[twin] = handler;
    } else if (twin == 1 || inTestMethod) {
      exclude(settings);
    }
  }

  /** Notes that a mock belongs to one twin. */
  synchronized void exclude(Object settings) {
    bySettings.put(settings, null);
  }

  /** Lets the second twin inherit the stubs that only the first set-up has made. */
  void startTestMethods(boolean hasOneFixture) {
    List<Handlers> inherited;
    synchronized (this) {
      inTestMethod = true;
      bySettings.values().removeIf(handlers -> hasOneFixture && handlers == null);
      inherited =
          bySettings.values().stream()
              .filter(Objects::nonNull)
              .filter(handlers -> hasOneFixture || !handlers.isUsedBySecond)
              .toList();
    }
    inherited.forEach(handlers -> handlers.byTwin[1] = copyOf(handlers.byTwin[0]));
  }

  /** Returns the handler that a twin is to use. */
  Object handlerOf(int twin, Object handler, Object settings) {
    Handlers handlers = handlersOf(handler, settings);
    if (handlers == null) {
      return handler;
    }
    synchronized (this) {
      handlers.isUsedBySecond |= twin == 1;
      return handlers.byTwin[twin];
    }
  }

  /**
   * Returns the handler for a call by another thread, such as a server's. Both twins cause the same
   * calls, so equal calls go to them in turn. A twin that lacks a stub of the other gets none.
   */
  Object handlerOfCall(Object handler, Object settings, Object invocation) {
    Handlers handlers = handlersOf(handler, settings);
    if (handlers == null) {
      return handler;
    }
    List<Object> call = new ArrayList<>(List.of(Reflective.get(invocation, "getMethod")));
    Stream.of((Object[]) Reflective.get(invocation, "getArguments"))
        .filter(
            value ->
                value instanceof String
                    || value instanceof Integer
                    || value instanceof Long
                    || value instanceof Enum)
        .forEach(call::add);
    synchronized (this) {
      int twin = handlers.unmatched.remove(call) ? 1 : 0;
      if (twin == 0) {
        handlers.unmatched.add(call);
      }
      boolean lacksStub = countStubs(handlers.byTwin[twin]) < countStubs(handlers.byTwin[1 - twin]);
      return handlers.byTwin[lacksStub ? 1 - twin : twin];
    }
  }

  /** The copy takes Mockito's locks, so it is made without this object's. */
  private @Nullable Handlers handlersOf(Object handler, Object settings) {
    synchronized (this) {
      if (bySettings.containsKey(settings)) {
        return bySettings.get(settings);
      }
    }
    Handlers created = new Handlers(handler, copyOf(handler));
    synchronized (this) {
      return bySettings.computeIfAbsent(settings, key -> created);
    }
  }

  private static int countStubs(Object handler) {
    Object container = LibraryField.MOCK_INVOCATIONS.of(handler);
    return (container != null && LibraryField.MOCK_STUBS.of(container) instanceof List<?> stubs)
        ? stubs.size()
        : 0;
  }

  /** Returns a handler with the same stubs and recorded calls, which change independently. */
  static Object copyOf(Object handler) {
    return copyOf(handler, false);
  }

  /** Returns a copy of a handler whose stubs also leave the test's argument captors alone. */
  public static Object unobservedCopyOf(Object handler) {
    return copyOf(handler, true);
  }

  @SuppressWarnings(
      "JdkObsolete") // Mockito declares its lists and queues with this class or its interfaces.
  private static Object copyOf(Object part, boolean withCaptors) {
    if (part instanceof Collection<?> elements) {
      Object[] present;
      synchronized (elements) {
        present = elements.toArray();
      }
      return Stream.of(present)
          .filter(Objects::nonNull)
          .map(element -> copyOf(element, withCaptors))
          .collect(Collectors.toCollection(LinkedList::new));
    }
    String name = part.getClass().getName();
    String simpleName = name.substring(name.lastIndexOf('.') + 1);
    return (MUTABLE.contains(simpleName) || (withCaptors && simpleName.equals("CapturingMatcher")))
        ? ObjectFields.copyOf(part, inner -> copyOf(inner, withCaptors))
        : part;
  }
}
