package dev.redflag.instrument.sharing;

import dev.redflag.instrument.classfile.ClassShape;
import dev.redflag.instrument.config.AnnotatedCode;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/** Builds a {@link ClassSummary} from the shape of a class and from its code. */
final class SummaryReader extends ClassVisitor {
  private final List<String> fields = new ArrayList<>();
  private final Set<String> staticState = new HashSet<>();
  private final Set<String> declared = new HashSet<>();
  private final String name;
  private final String parent;
  private String file = "Unknown Source";
  private String location = "";
  private int locationRank;
  private final boolean isInterface;
  private boolean isNamed;

  private boolean synchronizes;
  private boolean usesOthers;
  private boolean hasInstanceFields;

  SummaryReader(ClassShape shape) {
    super(Opcodes.ASM9);
    name = shape.internalName;
    parent = Objects.requireNonNullElse(shape.superName, "java/lang/Object");
    isInterface = shape.isInterface();
    isNamed = (shape.access & Opcodes.ACC_SYNTHETIC) == 0;
    for (ClassShape.Mark mark : shape.marks) {
      String annotation = AnnotatedCode.simpleName(mark.descriptor());
      synchronizes |= annotation.equals("ThreadSafe") || annotation.equals("GuardedBy");
    }
    for (ClassShape.Member field : shape.fields) {
      addField(field.access(), field.name(), field.descriptor());
    }
  }

  ClassSummary summary(List<String> sharedState) {
    return new ClassSummary(
        name.replace('/', '.'),
        parent,
        Set.copyOf(declared),
        synchronizes && !isInterface,
        isNamed,
        location,
        List.copyOf(fields),
        Set.copyOf(staticState),
        staticState.isEmpty() && !hasInstanceFields,
        usesOthers,
        sharedState);
  }

  @Override
  public void visitSource(@Nullable String source, @Nullable String debug) {
    file = source == null ? file : source;
  }

  @Override
  public void visitInnerClass(
      String inner, @Nullable String outer, @Nullable String simpleName, int access) {
    isNamed &= !(inner.equals(name) && outer == null);
  }

  private void addField(int access, String field, String descriptor) {
    boolean isContinuation = parent.startsWith("kotlin/coroutines/jvm/internal/");
    declared.add(field);
    if ((access & Opcodes.ACC_SYNTHETIC) != 0 || isContinuation) {
      return;
    }
    hasInstanceFields |= (access & Opcodes.ACC_STATIC) == 0;
    boolean isFinal = (access & Opcodes.ACC_FINAL) != 0;
    boolean concurrent = SharedTypes.holdsConcurrent(descriptor);
    synchronizes |= concurrent || (access & Opcodes.ACC_VOLATILE) != 0;
    if (!isFinal) {
      fields.add(field);
    }
    if ((access & Opcodes.ACC_STATIC) != 0
        && (concurrent || (access & Opcodes.ACC_VOLATILE) != 0)) {
      staticState.add(field);
    }
  }

  @Override
  public @Nullable MethodVisitor visitMethod(
      int access,
      String method,
      String descriptor,
      @Nullable String signature,
      String @Nullable [] exceptions) {
    return method.startsWith("$jacoco") ? null : new Code(access, method);
  }

  /** Looks for the signs of synchronization in one method. */
  private final class Code extends MethodVisitor {
    private final int access;
    private final String method;
    private int firstLine = -1;
    private boolean locks;
    private boolean usesFields;
    private boolean loadedClass;
    private boolean locksClass;

    /** Whether a concurrent object was created since the last access to a field or local. */
    private boolean hasCreated;

    /** The class's static field that was loaded last, unless other values were loaded since. */
    private @Nullable String loadedStatic;

    Code(int access, String method) {
      super(Opcodes.ASM9);
      this.access = access;
      this.method = method;
      // An exception that overrides this method only repeats its modifier.
      this.locks = (access & Opcodes.ACC_SYNCHRONIZED) != 0 && !method.equals("fillInStackTrace");
    }

    @Override
    public void visitLineNumber(int line, Label start) {
      firstLine = firstLine < 0 ? line : firstLine;
    }

    @Override
    public void visitInsn(int opcode) {
      locks |= opcode == Opcodes.MONITORENTER;
      locksClass |= opcode == Opcodes.MONITORENTER && loadedClass;
      if (opcode == Opcodes.MONITORENTER && loadedStatic != null) {
        staticState.add(loadedStatic);
      }
    }

    @Override
    public void visitLdcInsn(Object value) {
      loadedClass = value instanceof Type;
    }

    @Override
    public void visitVarInsn(int opcode, int local) {
      loadedClass &= opcode == Opcodes.ASTORE;
      hasCreated = false;
      loadedStatic = opcode == Opcodes.ASTORE ? loadedStatic : null;
    }

    @Override
    public void visitMethodInsn(
        int opcode, String owner, String called, String descriptor, boolean itf) {
      locks |= owner.startsWith("java/util/concurrent/locks/") && called.startsWith("unlock");
      hasCreated =
          SharedTypes.creates(owner, called) || (hasCreated && called.equals("newSetFromMap"));
      loadedStatic = null;
    }

    @Override
    public void visitFieldInsn(int opcode, String owner, String field, String descriptor) {
      boolean own = owner.equals(name);
      boolean stores = opcode == Opcodes.PUTFIELD || opcode == Opcodes.PUTSTATIC;
      synchronizes |= own && stores && hasCreated;
      boolean isAssigned =
          opcode == Opcodes.PUTSTATIC && (hasCreated || !method.equals("<clinit>"));
      if (own && (isAssigned || (opcode == Opcodes.GETSTATIC && locksClass))) {
        staticState.add(field);
      }
      usesFields |= own;
      String declaring = (own && !declared.contains(field)) ? parent : owner;
      usesOthers |= SharedTypes.isStateOfOther(name, opcode, declaring, field, descriptor);
      hasCreated = false;
      loadedStatic = (own && opcode == Opcodes.GETSTATIC) ? field : null;
    }

    /** The typical method is one that a test can call, and preferably one that locks. */
    @Override
    public void visitEnd() {
      synchronizes |= locks;
      boolean callable =
          !method.startsWith("<") && (access & (Opcodes.ACC_PRIVATE | Opcodes.ACC_SYNTHETIC)) == 0;
      int rank = 1 + (callable ? 4 : 0) + (locks ? 2 : 0) + (usesFields ? 1 : 0);
      if (rank > locationRank) {
        locationRank = rank;
        location =
            name.replace('/', '.')
                + '.'
                + method
                + '('
                + file
                + (firstLine < 0 ? "" : ":" + firstLine)
                + ')';
      }
    }
  }
}
