package dev.redflag.repeat.launch;

import dev.redflag.agent.tests.Reflective;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Builds the suite of TestNG that runs a selection. Each key of its parameters starts with the
 * element of the suite file that the value belongs to, as in {@code class com.acme.OrderTest url}.
 * A suite cannot leave out a set-up method, so the agent does that.
 */
final class TestNgSuite {
  private static final String XML = "org.testng.xml.";

  private TestNgSuite() {}

  static Object of(TestSelection tests) throws ReflectiveOperationException {
    Object suite = Reflective.create(XML + "XmlSuite");
    Reflective.call(suite, "setName", tests.parameters().getOrDefault("suite", "Redflag"));
    Reflective.call(suite, "setParameters", parametersOf("suite", tests));
    addTest(suite, tests);
    for (TestSelection setUp : tests.suiteSetUps()) {
      addTest(suite, setUp);
    }
    return suite;
  }

  private static void addTest(Object suite, TestSelection tests)
      throws ReflectiveOperationException {
    List<Object> classes = new ArrayList<>();
    for (String name : tests.containers()) {
      classes.add(classOf(name, tests));
    }
    String name = tests.parameters().getOrDefault("test", "Redflag");
    List<?> earlier = (List<?>) Reflective.get(suite, "getTests");
    // Two tests of a suite need different names.
    boolean isTaken =
        earlier.stream().anyMatch(other -> name.equals(Reflective.call(other, "getName")));
    Object test =
        Reflective.load(XML + "XmlTest").getConstructor(suite.getClass()).newInstance(suite);
    Reflective.call(test, "setName", isTaken ? name + ' ' + earlier.size() : name);
    Reflective.call(test, "setParameters", parametersOf("test", tests));
    Reflective.call(test, "setXmlClasses", classes);
    for (String kind : List.of("Included", "Excluded")) {
      parametersOf(kind, tests)
          .keySet()
          .forEach(group -> Reflective.call(test, "add" + kind + "Group", group));
    }
    parametersOf("define", tests).keySet().stream()
        .map(key -> key.split(" ", 2))
        .collect(
            Collectors.groupingBy(
                words -> words[0], Collectors.mapping(words -> words[1], Collectors.toList())))
        .forEach((group, members) -> Reflective.call(test, "addMetaGroup", group, members));
    for (Object type : classes) {
      setIfPossible(type, "setXmlTest", test);
    }
  }

  private static Object classOf(String name, TestSelection tests)
      throws ReflectiveOperationException {
    Object type =
        Reflective.load(XML + "XmlClass")
            .getConstructor(Class.class)
            .newInstance(Reflective.load(name));
    setIfPossible(type, "setParameters", parametersOf("class " + name, tests));
    List<Object> includes = new ArrayList<>();
    for (String method : methodsOf(name, tests)) {
      // TestNG takes the name for a regular expression.
      Object include =
          Reflective.load(XML + "XmlInclude")
              .getConstructor(String.class)
              .newInstance(method.replaceAll("[^\\p{L}\\p{N}_]", "."));
      setIfPossible(include, "setXmlClass", type);
      parametersOf("method " + name + ' ' + method, tests)
          .forEach((key, value) -> Reflective.call(include, "addParameter", key, value));
      for (String number : parametersOf("invocation " + name + ' ' + method, tests).keySet()) {
        Reflective.call(
            Reflective.get(include, "getInvocationNumbers"), "add", Integer.valueOf(number));
      }
      includes.add(include);
    }
    if (includes.isEmpty()) {
      Reflective.call(type, "setExcludedMethods", new ArrayList<>(List.of(".*")));
    } else {
      Reflective.call(type, "setIncludedMethods", includes);
    }
    return type;
  }

  /** Returns the names of a class's methods among ids of the form {@code Class#method(types)}. */
  private static List<String> methodsOf(String className, TestSelection tests) {
    return tests.ids().stream()
        .filter(id -> id.startsWith(className + '#'))
        .map(id -> id.substring(className.length() + 1, id.lastIndexOf('(')))
        .distinct()
        .toList();
  }

  private static Map<String, String> parametersOf(String element, TestSelection tests) {
    Map<String, String> found = new HashMap<>();
    tests
        .parameters()
        .forEach(
            (key, value) -> {
              if (key.startsWith(element + ' ')) {
                found.put(key.substring(element.length() + 1), value);
              }
            });
    return found;
  }

  /** Early versions of TestNG 6 lack the parameters of classes and methods. */
  private static void setIfPossible(Object element, String setter, Object value) {
    if (Reflective.declared(element.getClass(), setter, 1) != null) {
      Reflective.call(element, setter, value);
    }
  }
}
