package dev.redflag.agent.mode.frameworks.testng;

import dev.redflag.agent.mode.frameworks.adapter.BuildListeners;
import dev.redflag.agent.tests.Reflective;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The {@code <test>} element of TestNG under which a method runs: what another JVM needs in order
 * to run that method in the same way.
 *
 * @param xml its {@code XmlTest}
 */
public record TestNgContext(Object xml) {
  /** The set-up methods that run once for many classes. */
  public static final String SHARED_SET_UP = "(Before|After)(Suite|Test|Groups)";

  private static final Pattern SET_UP_GETTER = Pattern.compile("get(Before|After)\\w+Methods");

  /** Returns the context of an {@code ITestResult}. */
  public static TestNgContext of(Object result) {
    // Reflection on the test's ITestContext would need Guice, which is optional.
    return new TestNgContext(Reflective.get(Reflective.get(result, "getTestClass"), "getXmlTest"));
  }

  /** Returns the id of a test or a set-up method, given the class of the instance that runs it. */
  public static String idOf(Class<?> type, Method method) {
    Class<?> owner =
        TestNgNode.hasAnnotation(method, SHARED_SET_UP) ? method.getDeclaringClass() : type;
    return Stream.of(method.getParameterTypes())
        .map(Class::getName)
        // A container may have generated a subclass.
        .collect(
            Collectors.joining(
                ",", owner.getName().split("\\$\\$", 2)[0] + '#' + method.getName() + '(', ")"));
  }

  /**
   * Returns the ids of the tests and set-up methods that TestNG has selected in a result's class.
   */
  static Set<String> selectedInClassOf(Object result) {
    Object testClass = Reflective.get(result, "getTestClass");
    Class<?> type = (Class<?>) Reflective.get(testClass, "getRealClass");
    List<Object> methods = new ArrayList<>();
    for (Method getter : testClass.getClass().getMethods()) {
      if (SET_UP_GETTER.matcher(getter.getName()).matches()
          && getter.getParameterCount() == 0
          && Reflective.invoke(getter, testClass) instanceof Object[] setUps) {
        methods.addAll(List.of(setUps));
      }
    }
    Set<String> ids = new LinkedHashSet<>();
    try {
      for (Object test : allTestsOf(result)) {
        if (TestNgNode.classOf(test).equals(type)) {
          methods.add(test);
        }
      }
      for (Object method : methods) {
        ids.add(idOf(type, Objects.requireNonNull(TestNgNode.javaMethodOf(method))));
      }
    } catch (Throwable e) {
      throw new LinkageError("cannot read which methods TestNG has selected", e);
    }
    return ids;
  }

  /**
   * Returns the tests that a result's test names in {@code dependsOnMethods} or by their groups.
   */
  static List<String> prerequisitesOf(Object result) {
    Object method = Reflective.get(result, "getMethod");
    List<String> methods = namesOf(method, "getMethodsDependedUpon");
    List<String> groups = namesOf(method, "getGroupsDependedUpon");
    List<String> found = new ArrayList<>();
    try {
      for (Object other :
          (methods.isEmpty() && groups.isEmpty()) ? new Object[0] : allTestsOf(result)) {
        Method declared = Objects.requireNonNull(TestNgNode.javaMethodOf(other));
        String type = TestNgNode.classOf(other).getName();
        boolean isNamed =
            matchesAny(methods, type + '.' + declared.getName())
                || (TestNgNode.classOf(other).equals(TestNgNode.classOf(method))
                    && methods.stream().anyMatch(name -> name.endsWith('.' + declared.getName())));
        if (!other.equals(method)
            && (isNamed
                || namesOf(other, "getGroups").stream()
                    .anyMatch(group -> matchesAny(groups, group)))) {
          found.add(type + '#' + declared.getName());
        }
      }
    } catch (Throwable e) {
      throw new LinkageError("cannot read the dependencies of a test of TestNG", e);
    }
    return found;
  }

  private static List<String> namesOf(Object method, String getter) {
    return List.of((String[]) Reflective.get(method, getter));
  }

  /** TestNG takes each name for a regular expression, in which a dollar sign is literal. */
  private static boolean matchesAny(List<String> patterns, String name) {
    return patterns.stream().anyMatch(pattern -> name.matches(pattern.replace("$", "\\$")));
  }

  /** Unlike reflection, a method handle does not resolve the types of the other methods. */
  private static Object[] allTestsOf(Object result) throws Throwable {
    return (Object[])
        MethodHandles.publicLookup()
            .findVirtual(
                Reflective.type(result, "org.testng.ITestContext"),
                "getAllTestMethods",
                MethodType.methodType(Reflective.type(result, TestNgNode.METHOD).arrayType()))
            .invoke(Reflective.get(result, "getTestContext"));
  }

  /** Returns the names and the parameters. Each key starts with the element that has the value. */
  public Map<String, String> parameters() {
    Map<String, String> found = new HashMap<>(BuildListeners.parameters());
    Object suite = Reflective.get(xml, "getSuite");
    found.put("suite", String.valueOf(Reflective.call(suite, "getName")));
    found.put("test", String.valueOf(Reflective.call(xml, "getName")));
    add("suite", suite, "getParameters", found);
    add("test", xml, "getAllParameters", found);
    for (String kind : List.of("Included", "Excluded")) {
      ((List<?>) Reflective.get(xml, "get" + kind + "Groups"))
          .forEach(group -> found.put(kind + ' ' + group, ""));
    }
    ((Map<?, ?>) Reflective.get(xml, "getMetaGroups"))
        .forEach(
            (name, members) ->
                ((List<?>) members)
                    .forEach(member -> found.put("define " + name + ' ' + member, "")));
    for (Object type : classes()) {
      String name = (String) Reflective.get(type, "getName");
      add("class " + name, type, "getLocalParameters", found);
      for (Object include : (List<?>) Reflective.get(type, "getIncludedMethods")) {
        String method = name + ' ' + Reflective.get(include, "getName");
        add("method " + method, include, "getLocalParameters", found);
        for (Object number : (List<?>) Reflective.get(include, "getInvocationNumbers")) {
          found.put("invocation " + method + ' ' + number, "");
        }
      }
    }
    return found;
  }

  private static void add(String prefix, Object element, String getter, Map<String, String> found) {
    if (Reflective.declared(element.getClass(), getter, 0) != null) {
      ((Map<?, ?>) Reflective.get(element, getter))
          .forEach((key, value) -> found.put(prefix + ' ' + key, String.valueOf(value)));
    }
  }

  private List<?> classes() {
    return (List<?>) Reflective.get(xml, "getXmlClasses");
  }

  /**
   * Returns the names of the classes that have a method which creates instances of test classes.
   */
  public List<String> factories() {
    return classes().stream()
        .map(type -> (Class<?>) Reflective.get(type, "getSupportClass"))
        .filter(TestNgContext::hasFactoryMethod)
        .map(Class::getName)
        .toList();
  }

  private static boolean hasFactoryMethod(Class<?> type) {
    try {
      return Stream.<Class<?>>iterate(type, Objects::nonNull, Class::getSuperclass)
          .flatMap(owner -> Stream.of(owner.getDeclaredMethods()))
          .anyMatch(method -> TestNgNode.hasAnnotation(method, "Factory"));
    } catch (LinkageError e) {
      return false; // TestNG cannot read this class either.
    }
  }

  /**
   * Returns true if a result's instance does not come from a constructor that TestNG has called.
   */
  public boolean mayComeFromFactory(Object result) throws ReflectiveOperationException {
    Object method = TestNgNode.methodOf(result);
    Class<?> type = TestNgNode.classOf(method);
    if (Stream.of(type.getDeclaredConstructors())
        .anyMatch(each -> TestNgNode.hasAnnotation(each, "Factory"))) {
      return false;
    } else if (Reflective.declared(method.getClass(), "getFactoryMethodParamsInfo", 0) != null) {
      return Reflective.call(method, "getFactoryMethodParamsInfo") != null;
    }
    // TestNG 6 does not remember it.
    return classes().stream()
            .noneMatch(each -> type.getName().equals(Reflective.get(each, "getName")))
        || Stream.of(type.getDeclaredConstructors())
            .noneMatch(each -> each.getParameterCount() == 0 || each.getAnnotations().length > 0)
        || ((Object[])
                    Reflective.get(Reflective.get(result, "getTestClass"), "getInstances", false))
                .length
            > 1;
  }
}
