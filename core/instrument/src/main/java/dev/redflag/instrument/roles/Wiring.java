package dev.redflag.instrument.roles;

import dev.redflag.instrument.classfile.ClassShape;
import dev.redflag.instrument.classfile.RecordedMethod;
import dev.redflag.instrument.effects.CodeStep;
import dev.redflag.instrument.effects.Sources;
import dev.redflag.instrument.effects.StepReader;
import dev.redflag.instrument.roles.SharedByDesign.Intent;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.AnnotationNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TypeInsnNode;
import org.objectweb.asm.tree.analysis.AnalyzerException;

/**
 * Finds the classes that other code makes singletons: it produces them as beans, registers an
 * instance with a server, or keeps all instances in static fields. Not thread-safe.
 */
public final class Wiring {
  private final Set<String> registered = new HashSet<>();
  final Set<String> behindProxy = new HashSet<>();
  private final Set<String> keptStatically = new HashSet<>();

  /** For each class, the top-level classes whose methods return it to a container. */
  private final Map<String, Set<String>> producers = new HashMap<>();

  /** For each class, the top-level classes that create it other than for a static field. */
  private final Map<String, Set<String>> creators = new HashMap<>();

  /** Reads a method of main code. Few methods need their steps, which are expensive. */
  public void add(String owner, MethodNode method, SharedByDesign design) {
    List<AnnotationNode> annotations = RecordedMethod.annotationsOf(method);
    boolean mayWire = !design.facts.of(annotations).isEmpty();
    for (AbstractInsnNode insn : method.instructions) {
      mayWire |=
          insn.getOpcode() == Opcodes.PUTSTATIC
              || (insn instanceof MethodInsnNode call && RoleFact.REGISTRATION.lists(call.name));
    }
    try {
      if (mayWire) {
        add(owner, annotations, StepReader.read(owner, method), design);
        return;
      }
    } catch (AnalyzerException e) {
      // The method is generated and huge. It counts as an ordinary creator.
    }
    for (AbstractInsnNode insn : method.instructions) {
      if (insn.getOpcode() == Opcodes.NEW) {
        note(creators, ((TypeInsnNode) insn).desc, owner);
      }
    }
  }

  /** Reads a method of main code whose steps are known. */
  public void add(
      String owner, List<AnnotationNode> annotations, List<CodeStep> steps, SharedByDesign design) {
    boolean produces = design.producesSingleton(annotations);
    boolean isScoped = design.facts.of(annotations).contains(RoleFact.PROXIED_SCOPE);
    Set<Integer> kept = new HashSet<>();
    for (CodeStep step : steps) {
      if (step.opcode() == Opcodes.PUTSTATIC) {
        kept.addAll(step.stored().ids());
      } else if (produces && step.opcode() == Opcodes.ARETURN) {
        classesOf(step.stored(), steps).forEach(type -> note(producers, type, owner));
      } else if (isScoped && step.opcode() == Opcodes.ARETURN) {
        behindProxy.addAll(classesOf(step.stored(), steps));
      } else if (step.isInstanceCall() && registers(step, design)) {
        step.operands().stream()
            .skip(1)
            .forEach(argument -> registered.addAll(classesOf(argument, steps)));
      }
    }
    for (int i = 0; i < steps.size(); i++) {
      CodeStep step = steps.get(i);
      if (step.opcode() == Opcodes.NEW && kept.contains(i)) {
        keptStatically.add(step.symbol().owner());
      } else if (step.opcode() == Opcodes.NEW) {
        note(creators, step.symbol().owner(), owner);
      }
    }
  }

  private static boolean registers(CodeStep call, SharedByDesign design) {
    return RoleFact.REGISTRATION.lists(call.symbol().name())
        && design.facts.frameworkTypesOf(call.symbol().owner()).stream()
            .anyMatch(RoleFact.REGISTRY::lists);
  }

  private static List<String> classesOf(Sources value, List<CodeStep> steps) {
    return value.ids().stream()
        .filter(id -> id >= 0)
        .map(steps::get)
        .map(
            made ->
                made.opcode() == Opcodes.NEW ? made.symbol().owner() : made.symbol().valueClass())
        .toList();
  }

  private static void note(Map<String, Set<String>> users, String type, String user) {
    if (!ClassShape.isJdk(type)) {
      users.computeIfAbsent(type, key -> new HashSet<>(2)).add(PlainSetters.outermost(user));
    }
  }

  /**
   * A product that other code creates too is also an ordinary object, so its class says nothing.
   */
  Intent intentOf(ClassShape type) {
    String name = type.internalName;
    if (type.supertypes.isEmpty() || (type.access & Opcodes.ACC_ABSTRACT) != 0) {
      return (type.access & Opcodes.ACC_ENUM) != 0 ? Intent.STATIC : Intent.NONE;
    }
    Set<String> others = new HashSet<>(creators.getOrDefault(name, Set.of()));
    if ((type.access & Opcodes.ACC_ENUM) != 0
        || (others.isEmpty() && keptStatically.contains(name) && controlsInstances(type))) {
      return Intent.STATIC;
    }
    others.removeAll(producers.getOrDefault(name, Set.of()));
    others.remove(PlainSetters.outermost(name));
    return (registered.contains(name) || (producers.containsKey(name) && others.isEmpty()))
        ? Intent.SHARED
        : Intent.NONE;
  }

  private static boolean controlsInstances(ClassShape type) {
    return type.member("getInstance", "()L" + type.internalName + ';') != null
        || type.methods.stream()
            .filter(method -> method.name().equals("<init>"))
            .allMatch(m -> (m.access() & (Opcodes.ACC_PRIVATE | Opcodes.ACC_SYNTHETIC)) != 0);
  }
}
