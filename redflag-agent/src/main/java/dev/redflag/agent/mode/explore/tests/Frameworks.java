package dev.redflag.agent.mode.explore.tests;

import dev.redflag.runtime.mode.explore.schedule.Schedules.Test;
import java.lang.annotation.Annotation;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Knows how each test framework runs one test again. */
public final class Frameworks {
  private record Prepared(Object descriptor, Object parentContext) {}

  private final TestExplorer tests;

  /** The Jupiter test that this thread has prepared last; none while the explorer runs one. */
  @SuppressWarnings("ThreadLocalUsage") // There is one instance per JVM.
  private final ThreadLocal<@Nullable Prepared> prepared = new ThreadLocal<>();

  public Frameworks(TestExplorer tests) {
    this.tests = tests;
  }

  /** Remembers the context from which a Jupiter test can be prepared again. */
  public void onJupiterPrepare(Object descriptor, Object parentContext) {
    prepared.set(new Prepared(descriptor, parentContext));
  }

  /** Runs a Jupiter test if it may be explored, and returns false otherwise. */
  public boolean tryRunJupiter(Object descriptor, Object context, Object executor)
      throws Throwable {
    Prepared last = prepared.get();
    prepared.remove();
    if (last == null
        || !last.descriptor.equals(descriptor)
        || !Boolean.TRUE.equals(Reflective.call(descriptor, "isTest"))) {
      return false;
    }
    Class<?> type = (Class<?>) Reflective.get(descriptor, "getTestClass");
    Method method = (Method) Reflective.get(descriptor, "getTestMethod");
    String id = Reflective.get(descriptor, "getUniqueId").toString();
    String invocation = id.matches(".*:#\\d+]") ? "[" + id.substring(id.lastIndexOf('#') + 1) : "";
    String name = type.getName() + "#" + method.getName() + invocation;
    List<Object> annotations = annotationsOf(List.of(method.getAnnotations()), type);
    if (!tests.concerns(name, annotations)) {
      return false;
    }
    Test again =
        () -> {
          Object fresh = Reflective.get(descriptor, "prepare", last.parentContext);
          prepared.remove();
          try {
            execute(descriptor, fresh, executor);
          } finally {
            Reflective.call(descriptor, "cleanUp", fresh);
          }
        };
    tests.run(name, annotations, () -> execute(descriptor, context, executor), again);
    return true;
  }

  /** Jupiter collects a test's failure, and depending on its version throws it only later. */
  private static void execute(Object descriptor, Object context, Object executor) {
    Object collector = Reflective.get(context, "getThrowableCollector");
    if (Reflective.call(collector, "getThrowable") == null) {
      Reflective.call(descriptor, "execute", context, executor);
    }
    Reflective.call(collector, "assertEmpty");
  }

  /** Runs the statement of a JUnit 4 test. Since 4.13, each evaluation creates a new instance. */
  public void runJunit4(Object statement, Object description) throws Throwable {
    Test test = () -> Reflective.call(statement, "evaluate");
    tests.run(
        Reflective.call(description, "getClassName")
            + "#"
            + Reflective.call(description, "getMethodName"),
        annotationsOf(
            (Collection<?>) Reflective.get(description, "getAnnotations"),
            (Class<?>) Reflective.call(description, "getTestClass")),
        test,
        test);
  }

  /** Runs a JUnit 3 test. */
  public void runJunit3(Object testCase) throws Throwable {
    Test test = () -> Reflective.call(testCase, "runBare");
    String name = testCase.getClass().getName() + "#" + Reflective.call(testCase, "getName");
    tests.run(name, List.of(), test, test);
  }

  /** Invokes a method for TestNG, which has already run the test's set-up. */
  public @Nullable Object runTestNg(
      Method method, @Nullable Object instance, @Nullable Object[] arguments)
      throws ReflectiveOperationException {
    if (instance == null || !isTestNgTest(method)) {
      return method.invoke(instance, arguments);
    }
    List<Method> before = configuration(instance, "org.testng.annotations.BeforeMethod");
    List<Method> after = configuration(instance, "org.testng.annotations.AfterMethod");
    Collections.reverse(before);
    boolean[] prepared = {true};
    Test again =
        () -> {
          if (prepared[0]) {
            invokeAll(after, instance);
          }
          prepared[0] = false;
          invokeAll(before, instance);
          try {
            Reflective.invoke(method, instance, arguments);
          } finally {
            invokeAll(after, instance);
          }
        };
    try {
      tests.run(
          instance.getClass().getName() + "#" + method.getName(),
          annotationsOf(List.of(method.getAnnotations()), instance.getClass()),
          () -> Reflective.invoke(method, instance, arguments),
          again);
    } catch (Throwable failure) {
      throw new InvocationTargetException(failure);
    } finally {
      if (!prepared[0]) {
        invokeAll(before, instance); // TestNG runs the tear-down once more.
      }
    }
    return null;
  }

  private static boolean isTestNgTest(Method method) {
    String test = "org.testng.annotations.Test";
    boolean other = false;
    for (Annotation annotation : method.getAnnotations()) {
      String name = annotation.annotationType().getName();
      other |= name.startsWith("org.testng.annotations.") && !name.equals(test);
    }
    List<Object> all = annotationsOf(List.of(method.getAnnotations()), method.getDeclaringClass());
    return !other && method.getReturnType() == void.class && Reflective.find(all, test) != null;
  }

  /** Returns the set-up or tear-down methods without parameters, those of subclasses first. */
  private static List<Method> configuration(Object instance, String annotation) {
    List<Method> methods = new ArrayList<>();
    for (Class<?> type = instance.getClass(); type != null; type = type.getSuperclass()) {
      for (Method method : type.getDeclaredMethods()) {
        if (method.getParameterCount() == 0
            && Reflective.find(List.of(method.getAnnotations()), annotation) != null
            && methods.stream().noneMatch(known -> known.getName().equals(method.getName()))) {
          methods.add(method);
        }
      }
    }
    return methods;
  }

  private static void invokeAll(List<Method> methods, Object instance) {
    for (Method method : methods) {
      Reflective.invoke(method, instance);
    }
  }

  private static List<Object> annotationsOf(Collection<?> ofMethod, @Nullable Class<?> type) {
    List<Object> all = new ArrayList<>(ofMethod);
    for (Class<?> outer = type; outer != null; outer = outer.getEnclosingClass()) {
      all.addAll(List.of(outer.getAnnotations()));
    }
    return all;
  }
}
