package dev.redflag.explore.instrument;

import static dev.redflag.explore.instrument.ExploreHooks.OBJECT;
import static dev.redflag.explore.instrument.ExploreHooks.STRING;

import dev.redflag.happensbefore.JdkFact;
import dev.redflag.instrument.pipeline.MethodCode;
import dev.redflag.runtime.mode.replay.Operation;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.VarInsnNode;

/**
 * Brackets the calls that project code makes. The scheduler then knows the innermost project frame
 * of every step, and the first step of each call into a library.
 */
final class ProjectCalls {

  private ProjectCalls() {}

  /** Runs after the points are inserted. */
  static void weave(MethodCode code, Sites sites, Declarations declarations) {
    if (ExploreHooks.isComparison(code.method)) {
      return;
    }
    int outerCall = code.scratch;
    for (int i = 0; i < code.original.length; i++) {
      if (code.original[i] instanceof MethodInsnNode call
          && !JdkFact.PURE.holdsFor(call.owner + '.' + call.name)
          && !call.name.startsWith("$")) {
        code.before(
            call,
            sites.point(i, Operation.CALL, subjectOf(call, declarations)),
            ExploreHooks.call("enter", "(" + STRING + ")" + OBJECT),
            new VarInsnNode(Opcodes.ASTORE, outerCall));
        code.after(
            call,
            new VarInsnNode(Opcodes.ALOAD, outerCall),
            ExploreHooks.call("returned", "(" + OBJECT + ")V"));
        ValueReports.afterCall(code, call);
      }
    }
  }

  private static String subjectOf(MethodInsnNode call, Declarations declarations) {
    if (call.name.equals("wait")) {
      return "Object.wait";
    }
    String owner = call.itf ? call.owner : declarations.jdkOwner(call.owner, call.name, call.desc);
    return ExploreHooks.subjectOf(owner.equals("java/lang/Object") ? call.owner : owner, call.name);
  }
}
