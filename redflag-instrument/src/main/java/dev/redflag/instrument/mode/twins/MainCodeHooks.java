package dev.redflag.instrument.mode.twins;

import dev.redflag.instrument.sharing.SharedByDesign;
import java.util.ArrayList;
import java.util.List;
import org.objectweb.asm.AnnotationVisitor;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AnnotationNode;

/** Reports the instances that main code runs on and the singletons that it produces. */
final class MainCodeHooks extends MethodVisitor {
  private final HookCalls hooks;
  private final boolean hasReceiver;

  private final SharedByDesign types;

  private final List<AnnotationNode> annotations = new ArrayList<>();

  MainCodeHooks(
      MethodVisitor next, HookCalls hooks, int access, String method, SharedByDesign types) {
    super(Opcodes.ASM9, next);
    this.hooks = hooks;
    this.hasReceiver = (access & Opcodes.ACC_STATIC) == 0 && !method.equals("<init>");

    this.types = types;
  }

  @Override
  public AnnotationVisitor visitAnnotation(String descriptor, boolean visible) {
    AnnotationNode copy = new AnnotationNode(descriptor);
    annotations.add(copy);
    return new AnnotationVisitor(Opcodes.ASM9, super.visitAnnotation(descriptor, visible)) {
      @Override
      public void visit(String name, Object value) {
        copy.visit(name, value);
        super.visit(name, value);
      }
    };
  }

  @Override
  public void visitCode() {
    super.visitCode();
    if (hasReceiver) {
      hooks.use();
    }
  }

  @Override
  public void visitInsn(int opcode) {
    if (opcode == Opcodes.ARETURN && types.producesSingleton(annotations)) {
      hooks.reportTop("singleton");
    }
    super.visitInsn(opcode);
  }
}
