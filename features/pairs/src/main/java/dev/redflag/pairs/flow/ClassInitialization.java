package dev.redflag.pairs.flow;

import dev.redflag.pairs.code.ClassCode;
import dev.redflag.pairs.code.MethodCode;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Makes static initializers reachable, and records which threads may run them. */
@NullMarked
final class ClassInitialization {
  private final FlowGraph graph;

  /** The classes that the main thread initializes before it calls the main method. */
  private final Set<ClassCode> initializedAtStart = new HashSet<>();

  ClassInitialization(FlowGraph graph) {
    this.graph = graph;
  }

  /** Initializes the main class and its supertypes. */
  void initializeAtStart(String className) {
    initializeWithSupertypes(className, null);
  }

  /** Initializes a class and its supertypes when the code of {@code trigger} uses it. */
  void initialize(String className, Node trigger) {
    initializeWithSupertypes(className, trigger);
  }

  private void initializeWithSupertypes(String name, @Nullable Node trigger) {
    for (ClassCode code = graph.programClass(name);
        code != null;
        code = graph.programClass(code.superName())) {
      runInitializer(code, trigger);
    }
    // Interfaces with default methods are initialized too (JLS 12.4.1). Another thread may get to
    // them before the main thread does, because the main thread starts with the superclasses.
    for (String type : graph.table.supertypes(name)) {
      ClassCode code = graph.programClass(type);
      if (code != null && code.isInterface()) {
        runInitializer(code, trigger == null && !type.equals(name) ? graph.start : trigger);
      }
    }
  }

  private void runInitializer(ClassCode code, @Nullable Node trigger) {
    MethodCode initializer = code.method("<clinit>()V");
    if (initializer == null || (trigger != null && initializedAtStart.contains(code))) {
      return;
    }
    Node node = graph.node(initializer);
    if (trigger == null) {
      node.inMain = true;
      initializedAtStart.add(code);
    } else if (trigger == graph.outside) {
      node.inMain = true;
      node.inOthers = true;
    } else {
      trigger.calls.add(node);
    }
  }
}
