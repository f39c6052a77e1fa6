package dev.redflag.instrument.classfile;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/**
 * Searches a class for a jump target or handler without a stack map frame. It is not enough to look
 * for methods without any frame, because an earlier pass may have added frames for its own
 * handlers.
 */
@NullMarked
final class MissingFrames extends MethodVisitor {
  private final List<Label> targets = new ArrayList<>();
  private final Set<Label> framed = new HashSet<>();
  private @Nullable Label latest;
  private boolean found;

  private MissingFrames() {
    super(Opcodes.ASM9);
  }

  /** Returns true if the class lacks a frame that the verifier would require. */
  static boolean in(ClassReader reader) {
    MissingFrames search = new MissingFrames();
    reader.accept(
        new ClassVisitor(Opcodes.ASM9) {
          @Override
          public @Nullable MethodVisitor visitMethod(
              int access,
              String name,
              String descriptor,
              @Nullable String signature,
              String @Nullable [] exceptions) {
            return search.found ? null : search;
          }
        },
        ClassReader.SKIP_DEBUG);
    return search.found;
  }

  @Override
  public void visitLabel(Label label) {
    latest = label;
  }

  @Override
  public void visitFrame(
      int type, int numLocal, Object @Nullable [] local, int numStack, Object @Nullable [] stack) {
    if (latest != null) {
      framed.add(latest); // The reader visits a label before each frame.
    }
  }

  @Override
  public void visitJumpInsn(int opcode, Label label) {
    targets.add(label);
  }

  @Override
  public void visitTableSwitchInsn(int min, int max, Label otherwise, Label... labels) {
    targets.add(otherwise);
    targets.addAll(Arrays.asList(labels));
  }

  @Override
  public void visitLookupSwitchInsn(Label otherwise, int[] keys, Label[] labels) {
    visitTableSwitchInsn(0, 0, otherwise, labels);
  }

  @Override
  public void visitTryCatchBlock(Label start, Label end, Label handler, @Nullable String type) {
    targets.add(handler);
  }

  @Override
  public void visitEnd() {
    found |= !framed.containsAll(targets);
    targets.clear();
    framed.clear();
  }
}
