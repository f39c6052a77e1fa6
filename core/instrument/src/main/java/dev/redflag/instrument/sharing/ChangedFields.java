package dev.redflag.instrument.sharing;

import dev.redflag.instrument.classfile.RecordedMethod;
import dev.redflag.instrument.effects.CodeStep;
import dev.redflag.instrument.effects.JdkEffects;
import dev.redflag.instrument.effects.StepReader;
import dev.redflag.instrument.flow.ProbeStores;
import dev.redflag.instrument.roles.MethodPurposes;
import dev.redflag.instrument.roles.MethodRole;
import dev.redflag.instrument.roles.MethodRole.Purpose;
import dev.redflag.instrument.roles.SharedByDesign;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.analysis.AnalyzerException;

/** Finds the fields whose value or contents the operations of one class change. */
final class ChangedFields {
  private ChangedFields() {}

  static List<String> in(RecordedMethod.Reader file, SharedByDesign design) {
    ClassNode type = file.decode(null, ClassReader.SKIP_FRAMES | ClassReader.SKIP_DEBUG);
    for (MethodNode method : type.methods) {
      ProbeStores.removeFrom(method.instructions); // With probes, no method is a plain setter.
    }
    Set<String> changed = new TreeSet<>();
    for (MethodNode method : type.methods) {
      if ((type.access & Opcodes.ACC_INTERFACE) == 0 && !method.name.startsWith("<")) {
        List<String> fields = changedBy(type.name, method);
        if (!changed.containsAll(fields) && isOperation(type, method, design)) {
          changed.addAll(fields);
        }
      }
    }
    return List.copyOf(changed);
  }

  private static boolean isOperation(ClassNode type, MethodNode method, SharedByDesign design) {
    MethodRole role = new MethodPurposes(path -> null, design.facts).of(type, method);
    return role.guard() != MethodRole.Guard.WRITE
        && (role.purpose() == Purpose.OPERATION || role.purpose() == Purpose.SERIAL);
  }

  private static List<String> changedBy(String owner, MethodNode method) {
    List<CodeStep> steps;
    try {
      steps = StepReader.read(owner, method);
    } catch (AnalyzerException e) {
      return List.of(); // The method is invalid, or generated and huge.
    }
    List<String> fields = new ArrayList<>();
    for (CodeStep step : steps) {
      if (step.kind() == CodeStep.Kind.WRITE && isOwnField(step, owner)) {
        fields.add(step.symbol().name());
      } else if (step.isInstanceCall() || step.kind() == CodeStep.Kind.WRITE_ELEMENT) {
        for (int id : step.operands().get(0).ids()) {
          if (id >= 0
              && steps.get(id).kind() == CodeStep.Kind.READ
              && isOwnField(steps.get(id), owner)
              && changesObject(step)) {
            fields.add(steps.get(id).symbol().name());
          }
        }
      }
    }
    return List.copyOf(fields);
  }

  private static boolean isOwnField(CodeStep access, String owner) {
    return access.symbol().owner().equals(owner) && !access.symbol().name().startsWith("$");
  }

  /** The row of one collection has the methods of all collection interfaces. */
  private static boolean changesObject(CodeStep step) {
    String type = step.symbol().owner();
    if (!type.startsWith("java")) {
      return step.kind() == CodeStep.Kind.WRITE_ELEMENT;
    }
    String row =
        (type.startsWith("java/util/") && !JdkEffects.isUnsafe(type)) ? "java/util/HashMap" : type;
    return JdkEffects.onReceiver(row, step.symbol()) == JdkEffects.Effect.WRITE;
  }
}
