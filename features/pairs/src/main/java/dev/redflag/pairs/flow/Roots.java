package dev.redflag.pairs.flow;

import dev.redflag.pairs.code.ClassCode;
import dev.redflag.pairs.code.MethodCode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/** Adds the methods that the JVM or unanalyzed code calls: the main method and all callbacks. */
@NullMarked
final class Roots {
  private static final Set<String> SERIALIZATION_METHODS =
      Set.of("readObject", "writeObject", "readResolve", "writeReplace", "readObjectNoData");

  private final FlowGraph graph;
  private final ClassInitialization classes;
  private final CallConstraints calls;
  private final Map<String, List<String>> overridableMethods = new HashMap<>();

  Roots(FlowGraph graph, ClassInitialization classes, CallConstraints calls) {
    this.graph = graph;
    this.classes = classes;
    this.calls = calls;
  }

  /** Adds the main method, which the main class may inherit. */
  void addMain(String className, MethodCode main) {
    classes.initializeAtStart(className);
    if (!main.isStatic()) { // JEP 512
      graph.addInstance(graph.start, className);
      MethodCode constructor = graph.table.resolve(className, "<init>()V");
      if (constructor != null && constructor.hasCode()) {
        callAtStart(constructor);
      }
    }
    callAtStart(main);
  }

  private void callAtStart(MethodCode method) {
    graph.node(method).inMain = true;
    calls.link(graph.start, method, null);
  }

  /** Lets unanalyzed code call a class's constructors, and optionally all its other methods. */
  void addInstantiatedClass(String className, boolean everyMethod) {
    ClassCode code = graph.programClass(className);
    if (code == null) {
      return;
    }
    addInstanceOutside(code);
    for (MethodCode method : code.methods()) {
      if (method.name().equals("<init>") || (everyMethod && !method.isInitializer())) {
        calls.addCallFromOutside(method);
      }
    }
  }

  /** Lets unanalyzed code initialize a class and allocate its instances. */
  void addInstanceOutside(ClassCode code) {
    classes.initialize(code.name(), graph.outside);
    if (!code.isAbstract()) {
      graph.addInstance(graph.outside, code.name());
    }
  }

  /** Adds the methods that the JDK can call on an object type that has reached unanalyzed code. */
  void addCallbacks(int number) {
    ObjectType type = graph.types.get(number);
    ObjectType.Lambda lambda = type.lambda();
    if (lambda != null) {
      graph.outside.calls.add(lambda.body());
      lambda.body().inOthers = true;
      lambda.body().inMain = true;
      for (String signature : lambda.signatures()) {
        String descriptor = signature.substring(signature.indexOf('('));
        calls.passArgumentsAndResult(descriptor, null, graph.outside, lambda.body());
      }
    }
    for (String supertype : type.supertypes()) {
      ClassCode code = graph.programClass(supertype);
      if (code == null) {
        addOverrides(number, supertype);
      } else if (type.supertypes().contains("java/io/Serializable")) {
        for (MethodCode method : code.methods()) {
          if (SERIALIZATION_METHODS.contains(method.name())) {
            calls.addCallFromOutside(method);
          }
        }
      }
    }
  }

  private void addOverrides(int number, String jdkType) {
    for (String signature : overridableMethods.computeIfAbsent(jdkType, this::virtualMethodsOf)) {
      MethodCode method = graph.types.get(number).select(graph.table, signature);
      if (method != null && method.hasCode()) {
        calls.addCallFromOutside(method);
        graph.addType(graph.node(method), number);
      }
    }
  }

  private List<String> virtualMethodsOf(String className) {
    ClassCode code = graph.table.get(className);
    return code == null
        ? List.of()
        : code.methods().stream().filter(MethodCode::isVirtual).map(MethodCode::signature).toList();
  }
}
