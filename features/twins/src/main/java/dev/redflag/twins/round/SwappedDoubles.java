package dev.redflag.twins.round;

import dev.redflag.agent.context.ClassRoles;
import dev.redflag.instrument.classfile.ClassFiles;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AnnotationNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * Finds the lines at which the tests of one class put a mock or a fake into state that outlives
 * them. Callers have the hooks off.
 */
public final class SwappedDoubles {
  private static final Pattern AROUND_EACH_TEST =
      Pattern.compile(".*[/$](Before|After)(Each|Method)?;");
  private static final Pattern BEFORE_ALL_TESTS =
      Pattern.compile(".*/Before(All|Class|Suite|Test);");
  private static final Pattern EXTENSIONS =
      Pattern.compile(".*[/$](Rule|RegisterExtension|ExtendWith);");
  private static final Set<String> CALLBACKS =
      Set.of(
          "setUp",
          "tearDown",
          "before",
          "after",
          "beforeEach",
          "afterEach",
          "starting",
          "finished",
          "beforeTestExecution",
          "afterTestExecution",
          "apply");

  private record Code(ClassNode type, MethodNode method) {}

  private final DoubleFlow flow;
  private final List<ClassNode> classes = new ArrayList<>();
  private final List<Code> beforeAll = new ArrayList<>();
  private final List<Code> aroundEach = new ArrayList<>();
  private final Map<String, Swaps> results = new HashMap<>();

  /** Creates the analysis of a test class, given what says whether a class is test code. */
  SwappedDoubles(Class<?> test, ClassFiles files, Predicate<String> isTestCode) {
    Set<String> own = new HashSet<>();
    for (Class<?> outer = test; outer != null; outer = outer.getEnclosingClass()) {
      for (Class<?> type = outer;
          type != null && type.getClassLoader() != null;
          type = type.getSuperclass()) {
        own.add(Type.getInternalName(type));
      }
    }
    flow = new DoubleFlow(files, own, isTestCode);
    for (String name : own.stream().sorted().toList()) {
      ClassNode type = flow.classOf(name);
      classes.add(type);
      addCallbacks(type);
      addExtensions(type);
    }
  }

  /** Returns the analyses of all test classes. */
  public static ClassValue<SwappedDoubles> byClass(ClassRoles roles) {
    return new ClassValue<>() {
      @Override
      protected SwappedDoubles computeValue(Class<?> test) {
        ClassFiles files = new ClassFiles.OfLoader(test.getClassLoader());
        boolean isApart =
            roles.of(test.getName(), test.getProtectionDomain()) == ClassRoles.ClassRole.TEST;
        String place = placeOf(test, Type.getInternalName(test));
        return new SwappedDoubles(
            test, files, name -> isApart && placeOf(test, name).equals(place));
      }
    };
  }

  private static String placeOf(Class<?> test, String name) {
    return GlobalMocks.placeOf(test.getResource('/' + name + ".class"), name);
  }

  private void addCallbacks(ClassNode type) {
    for (MethodNode method : type.methods) {
      if (method.name.equals("<clinit>") || has(method.visibleAnnotations, BEFORE_ALL_TESTS)) {
        beforeAll.add(new Code(type, method));
      } else if (method.name.equals("<init>")
          || CALLBACKS.contains(method.name)
          || has(method.visibleAnnotations, AROUND_EACH_TEST)) {
        aroundEach.add(new Code(type, method));
      }
    }
  }

  private void addExtensions(ClassNode type) {
    for (FieldNode field : type.fields) {
      if (has(field.visibleAnnotations, EXTENSIONS)) {
        addExtension(Type.getType(field.desc));
      }
    }
    for (AnnotationNode mark :
        type.visibleAnnotations == null ? List.<AnnotationNode>of() : type.visibleAnnotations) {
      if (EXTENSIONS.matcher(mark.desc).matches()
          && mark.values != null
          && mark.values.get(1) instanceof List<?> named) {
        named.forEach(extension -> addExtension((Type) extension));
      }
    }
  }

  private void addExtension(Type extension) {
    if (!DoubleFlow.isLibrary(extension.getInternalName())) {
      addCallbacks(flow.classOf(extension.getInternalName()));
    }
  }

  private static boolean has(@Nullable List<AnnotationNode> marks, Pattern wanted) {
    return marks != null && marks.stream().anyMatch(mark -> wanted.matcher(mark.desc).matches());
  }

  /**
   * Where a test swaps in a double, each as a file and a line, or null.
   *
   * @param any the first such line. Each twin would then use the double of the other.
   * @param undone such a line if the twins could mislead later tests. A test method that puts the
   *     earlier object back may have saved the double of the other twin. Set-ups and tear-downs are
   *     nested, but a tear-down that acts on the double before it restores would act on the real
   *     object.
   */
  public record Swaps(@Nullable String any, @Nullable String undone) {}

  /** Returns the swaps of a test method, or of any method if the name is null. */
  public synchronized Swaps of(@Nullable String test) {
    return results.computeIfAbsent(test == null ? "" : test, this::analyze);
  }

  private Swaps analyze(String test) {
    List<Code> run = new ArrayList<>();
    for (ClassNode type : classes) {
      type.methods.stream()
          .filter(
              method -> test.isEmpty() ? !method.name.startsWith("<") : method.name.equals(test))
          .forEach(method -> run.add(new Code(type, method)));
    }
    flow.startTest();
    do {
      pass(run, false);
    } while (flow.hasLearned());
    do {
      pass(run, true);
    } while (flow.hasLearned());
    return new Swaps(flow.firstSwap(), flow.firstUndoneSwap());
  }

  private void pass(List<Code> run, boolean isLast) {
    flow.startPass(isLast);
    beforeAll.forEach(code -> flow.enter(code.type, code.method));
    flow.forgetSwaps(); // A double of the whole class stays until all its tests have ended.
    aroundEach.forEach(code -> flow.enter(code.type, code.method));
    flow.startTestMethod();
    run.forEach(code -> flow.enter(code.type, code.method));
  }
}
