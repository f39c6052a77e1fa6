package dev.redflag.instrument.classfile;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.commons.JSRInlinerAdapter;
import org.objectweb.asm.tree.AnnotationNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.MethodNode;

/** A method as read, with the bytecode indices that its instructions had in the class file. */
public class RecordedMethod extends MethodNode {
  /** A reader that tells at which bytecode index it is. */
  public static final class Reader extends ClassReader {
    private int index;
    private ClassShape shape;

    public Reader(byte[] bytes) {
      super(bytes);
    }

    /** Returns what the class declares, which is read at the first call. */
    public ClassShape shape() {
      if (shape == null) {
        shape = ClassShape.read(this);
      }
      return shape;
    }

    /**
     * Decodes the class into a tree of recorded methods, which the caller may change.
     *
     * @param names the names of the methods to decode, or null for all. The others are left out.
     */
    public ClassNode decode(Set<String> names, int flags) {
      ClassNode tree =
          new ClassNode(Opcodes.ASM9) {
            @Override
            public MethodVisitor visitMethod(
                int modifiers, String method, String type, String generics, String[] thrown) {
              if (names != null && !names.contains(method)) {
                return null;
              }
              methods.add(
                  new RecordedMethod(Reader.this, modifiers, method, type, generics, thrown));
              return methods.get(methods.size() - 1);
            }
          };
      accept(tree, flags);
      return tree;
    }

    /** Decodes all methods of the class. */
    public List<RecordedMethod> methods(int flags) {
      return decode(null, flags).methods.stream().map(RecordedMethod.class::cast).toList();
    }

    @Override
    protected void readBytecodeInstructionOffset(int bytecodeOffset) {
      index = bytecodeOffset;
    }
  }

  private final Reader reader;
  private int[] indices = new int[64];
  private boolean subroutines;

  public RecordedMethod(
      Reader reader,
      int access,
      String name,
      String descriptor,
      String signature,
      String[] exceptions) {
    super(Opcodes.ASM9, access, name, descriptor, signature, exceptions);
    this.reader = reader;
  }

  /** Indices by position in the instruction list; meaningful where an instruction has a site. */
  public int[] indices() {
    return Arrays.copyOf(indices, instructions.size());
  }

  /** Whether the method has a {@code jsr}, so that its instructions must be copied out. */
  public boolean hasSubroutines() {
    return subroutines;
  }

  /** Returns this method, or a copy in which its subroutines are inlined. */
  public MethodNode withoutSubroutines() {
    if (!subroutines) {
      return this;
    }
    MethodNode inlined =
        new JSRInlinerAdapter(
            null, access, name, desc, signature, exceptions.toArray(new String[0]));
    accept(inlined);
    return inlined;
  }

  /** Returns the annotations of a method, including those that reflection does not show. */
  public static List<AnnotationNode> annotationsOf(MethodNode method) {
    return annotationsOf(method.visibleAnnotations, method.invisibleAnnotations);
  }

  /** Joins the two lists in which ASM keeps the annotations of a declaration. */
  public static List<AnnotationNode> annotationsOf(
      @Nullable List<AnnotationNode> visible, @Nullable List<AnnotationNode> invisible) {
    List<AnnotationNode> all = new ArrayList<>(Objects.requireNonNullElse(visible, List.of()));
    all.addAll(Objects.requireNonNullElse(invisible, List.of()));
    return all;
  }

  /** Records the index of the instruction that was added last. */
  protected final void recordIndex() {
    note();
  }

  private void note() {
    int last = instructions.size() - 1;
    if (last >= indices.length) {
      indices = Arrays.copyOf(indices, last << 1);
    }
    indices[last] = reader.index;
  }

  @Override
  public void visitInsn(int opcode) {
    super.visitInsn(opcode);
    note();
  }

  @Override
  public void visitFieldInsn(int opcode, String owner, String field, String type) {
    super.visitFieldInsn(opcode, owner, field, type);
    note();
  }

  @Override
  public void visitMethodInsn(
      int opcode, String owner, String method, String type, boolean isInterface) {
    super.visitMethodInsn(opcode, owner, method, type, isInterface);
    note();
  }

  @Override
  public void visitJumpInsn(int opcode, Label label) {
    super.visitJumpInsn(opcode, label);
    subroutines |= opcode == Opcodes.JSR;
  }
}
