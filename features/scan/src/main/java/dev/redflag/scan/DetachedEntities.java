package dev.redflag.scan;

import dev.redflag.instrument.effects.CodeStep;
import dev.redflag.scan.code.ScannedClass;
import dev.redflag.scan.code.ScannedCode;
import dev.redflag.scan.code.ScannedMethod;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;

/** Recognizes a change of a loaded entity that no persistence context will write back. */
record DetachedEntities(ScannedCode code) {
  private static final Pattern SAVES = Pattern.compile("(save|merge|persist|update)\\w*");
  private static final Pattern CONTEXT = Pattern.compile(".*[/$](EntityManager|Session)");

  /** Returns true if a step may store an entity that the method has not just created. */
  static boolean saves(ScannedMethod method, CodeStep step) {
    return step.isInstanceCall()
        && SAVES.matcher(step.symbol().name()).matches()
        && (step.operands().size() == 1 || step.symbol().descriptor().contains("(L"))
        && method.producers(step.operands().get(step.operands().size() - 1)).stream()
            .noneMatch(made -> made.opcode() == Opcodes.NEW);
  }

  /** Returns true if a method on the way to a write has loaded its entity, and let go of it. */
  boolean isDetachedAt(CallTrace write) {
    return write
        .outwards()
        .filter(at -> at.step().isInstanceCall() || at.step().opcode() == Opcodes.PUTFIELD)
        .takeWhile(at -> at.method().owner.isChecked)
        .anyMatch(at -> isOfEntity(at, write) && isDetachedBefore(at));
  }

  private static boolean isOfEntity(CallTrace at, CallTrace write) {
    return at.step().symbol().owner().equals(write.step().symbol().owner());
  }

  private boolean isDetachedBefore(CallTrace change) {
    ScannedMethod method = change.method();
    List<CodeStep> loads = method.producers(change.step().operands().get(0));
    if (loads.size() != 1 || method.indexOf(loads.get(0)) > change.index()) {
      return false;
    }
    List<CodeStep> between = method.steps.subList(method.indexOf(loads.get(0)), change.index());
    return between.stream().anyMatch(step -> detaches(step, change))
        || (between.stream().anyMatch(step -> modifyingQueryOf(step) != null)
            && change.outwards().noneMatch(DetachedEntities::mayFlush));
  }

  private boolean detaches(CodeStep step, CallTrace change) {
    ScannedMethod query = modifyingQueryOf(step);
    if (query != null) {
      List<String> values = query.annotationValues();
      int flag = values.indexOf("clearAutomatically");
      return flag >= 0 && values.get(flag + 1).equals("true");
    }
    String name = step.symbol().name();
    return step.isInstanceCall()
        && CONTEXT.matcher(step.symbol().owner()).matches()
        && (name.equals("clear")
            || ((name.equals("detach") || name.equals("evict"))
                && step.operands().get(1).equals(change.step().operands().get(0))));
  }

  private @Nullable ScannedMethod modifyingQueryOf(CodeStep step) {
    ScannedClass type = step.isInstanceCall() ? code.find(step.symbol().owner()) : null;
    ScannedMethod query = type == null ? null : type.methods.get(step.symbol().signature());
    return (query != null && query.annotations.contains("Modifying")) ? query : null;
  }

  /** A session that lasts for the whole request is flushed by any later transaction. */
  private static boolean mayFlush(CallTrace at) {
    ScannedMethod method = at.method();
    return method.annotations.contains("Transactional")
        || method.owner.annotations.contains("Transactional")
        || method.steps.subList(at.index() + 1, method.steps.size()).stream()
            .filter(step -> step.kind() == CodeStep.Kind.CALL)
            .map(step -> step.symbol().owner())
            .anyMatch(
                owner -> !owner.startsWith("java/") && !owner.equals(at.step().symbol().owner()));
  }
}
