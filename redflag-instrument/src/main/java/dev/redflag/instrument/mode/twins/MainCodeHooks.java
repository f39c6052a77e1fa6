package dev.redflag.instrument.mode.twins;

import dev.redflag.instrument.sharing.SharedByDesign;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.objectweb.asm.AnnotationVisitor;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AnnotationNode;

/**
 * Reports the instances that main code runs on and the singletons that it produces, and recognizes
 * setters.
 */
final class MainCodeHooks extends MethodVisitor {
  private final HookCalls hooks;
  private final boolean hasReceiver;
  private final String method;
  private final SharedByDesign types;
  private final Set<String> setters;
  private final List<AnnotationNode> annotations = new ArrayList<>();
  private boolean stores;
  private boolean computes;

  MainCodeHooks(
      MethodVisitor next,
      HookCalls hooks,
      int access,
      String method,
      SharedByDesign types,
      Set<String> setters) {
    super(Opcodes.ASM9, next);
    this.hooks = hooks;
    this.hasReceiver = (access & Opcodes.ACC_STATIC) == 0 && !method.endsWith("<init>");
    this.method = method;
    this.types = types;
    this.setters = setters;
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

  @Override
  public void visitFieldInsn(int opcode, String owner, String name, String descriptor) {
    boolean writes = opcode == Opcodes.PUTFIELD || opcode == Opcodes.PUTSTATIC;
    stores |= writes;
    computes |= !writes;
    super.visitFieldInsn(opcode, owner, name, descriptor);
  }

  @Override
  public void visitMethodInsn(
      int opcode, String owner, String name, String descriptor, boolean isInterface) {
    computes |=
        !MeetingSites.isOnValue(owner)
            && !owner.endsWith("Exception")
            && !name.equals("$jacocoInit");
    super.visitMethodInsn(opcode, owner, name, descriptor, isInterface);
  }

  @Override
  public void visitEnd() {
    if (stores && !computes) {
      setters.add(method);
    }
    super.visitEnd();
  }
}
