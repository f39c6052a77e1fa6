package dev.redflag.instrument.classfile;

import dev.redflag.instrument.config.AnnotatedCode;
import dev.redflag.instrument.flow.Instructions;
import dev.redflag.runtime.hook.ReflectionHooks;
import dev.redflag.runtime.site.ClassRecord;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.objectweb.asm.AnnotationVisitor;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.FieldVisitor;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AnnotationNode;

/** What a class file declares, without its code. It is the one reader of class outlines. */
public final class ClassShape {
  /** A field or a method as declared. */
  public record Member(int access, String name, String descriptor) {}

  /** An annotation's descriptor, and the class, field or method that bears it. */
  public record Mark(String descriptor, String element) {}

  /** Stands for a class that cannot be read. It has no supertypes. */
  static final ClassShape MISSING = new ClassShape(0, 0, "", null, 0);

  /** Prefix of the names of the members that we weave in. */
  static final String MEMBER_PREFIX = ReflectionHooks.MEMBER_PREFIX;

  public final int version;
  public final int access;
  public final String internalName;
  public final String superName;

  /** The superclass, and then the interfaces. */
  public final List<String> supertypes = new ArrayList<>();

  public final List<Member> fields = new ArrayList<>();
  public final List<Member> methods = new ArrayList<>();

  /** The annotations of the class itself, with their values. */
  public final List<AnnotationNode> annotations = new ArrayList<>();

  /** The annotations of the class and of its members, named as in {@link AnnotatedCode}. */
  public final List<Mark> marks = new ArrayList<>();

  /** Number of constant pool entries. */
  final int constants;

  private boolean initializer;
  private boolean defaultMethod;
  private boolean code;
  private boolean finalizer;
  private final Set<String> nativeMethods = new HashSet<>();
  private boolean synchronizes;

  /** How many methods it declares that compare its objects. */
  private int comparing;

  private static final int BOTH = 2;

  private ClassShape(int version, int access, String name, String superName, int constants) {
    this.version = version;
    this.access = access;
    this.internalName = name;
    this.superName = superName;
    this.constants = constants;
  }

  /** Reads the shape of a class. */
  static ClassShape read(ClassReader reader) {
    ClassShape shape =
        new ClassShape(
            reader.readUnsignedShort(6),
            reader.getAccess(),
            reader.getClassName(),
            reader.getSuperName(),
            reader.getItemCount());
    if (shape.superName != null) {
      shape.supertypes.add(shape.superName);
    }
    Collections.addAll(shape.supertypes, reader.getInterfaces());
    reader.accept(shape.new Scan(), ClassReader.SKIP_CODE | ClassReader.SKIP_DEBUG);
    return shape;
  }

  private final class Scan extends ClassVisitor {
    /** The name of the field or method that was visited last. */
    private String member;

    private final FieldVisitor ofField =
        new FieldVisitor(Opcodes.ASM9) {
          @Override
          public AnnotationVisitor visitAnnotation(String descriptor, boolean visible) {
            marks.add(new Mark(descriptor, className() + "." + member));
            return null;
          }
        };

    private final MethodVisitor ofMethod =
        new MethodVisitor(Opcodes.ASM9) {
          @Override
          public AnnotationVisitor visitAnnotation(String descriptor, boolean visible) {
            marks.add(new Mark(descriptor, className() + "." + member + "()"));
            return null;
          }
        };

    Scan() {
      super(Opcodes.ASM9);
    }

    @Override
    public AnnotationVisitor visitAnnotation(String descriptor, boolean visible) {
      marks.add(new Mark(descriptor, className()));
      if (descriptor.startsWith("Lkotlin/") || descriptor.startsWith("Lscala/")) {
        return null; // These compilers store long texts in their annotations.
      }
      annotations.add(new AnnotationNode(descriptor));
      return annotations.get(annotations.size() - 1);
    }

    @Override
    public FieldVisitor visitField(
        int fieldAccess, String name, String descriptor, String signature, Object value) {
      fields.add(new Member(fieldAccess, name, descriptor));
      synchronizes |= isInstanceMember(fieldAccess, Opcodes.ACC_VOLATILE);
      member = name;
      return ofField;
    }

    @Override
    public MethodVisitor visitMethod(
        int methodAccess, String name, String descriptor, String signature, String[] exceptions) {
      if ((methodAccess & (Opcodes.ACC_ABSTRACT | Opcodes.ACC_NATIVE)) == 0) {
        code = true;
        comparing += ComparedFields.isComparing(name, descriptor) ? 1 : 0;
        finalizer |= name.equals("finalize") && descriptor.equals("()V");
        initializer |= name.equals("<clinit>") && descriptor.equals("()V");
        defaultMethod |= isInterface() && (methodAccess & Opcodes.ACC_STATIC) == 0;
      }
      if ((methodAccess & Opcodes.ACC_NATIVE) != 0) {
        nativeMethods.add(name);
      }
      synchronizes |= isInstanceMember(methodAccess, Opcodes.ACC_SYNCHRONIZED);
      methods.add(new Member(methodAccess, name, descriptor));
      member = name;
      return ofMethod;
    }
  }

  /** The binary name, with dots. */
  public String className() {
    return internalName.replace('/', '.');
  }

  public boolean isModule() {
    return (access & Opcodes.ACC_MODULE) != 0;
  }

  public boolean isInterface() {
    return (access & Opcodes.ACC_INTERFACE) != 0;
  }

  public boolean hasInitializer() {
    return initializer;
  }

  /** Returns true for an interface that is initialized with the classes that implement it. */
  public boolean hasDefaultMethod() {
    return defaultMethod;
  }

  /** Returns a field or a method that the class declares, or null. */
  public Member member(String name, String descriptor) {
    for (Member member : descriptor.startsWith("(") ? methods : fields) {
      if (member.name.equals(name) && member.descriptor.equals(descriptor)) {
        return member;
      }
    }
    return null;
  }

  /** Whether the class declares how its objects are finalized. */
  boolean hasFinalizer() {
    return finalizer;
  }

  private static boolean isInstanceMember(int access, int flag) {
    return (access & (Opcodes.ACC_STATIC | flag)) == flag;
  }

  /**
   * Returns true if instances have a volatile field or a synchronized method. Such objects are
   * likely to be locked or handed over. Records are left out, because their fields must be final.
   */
  boolean isLikelySynchronizer() {
    return synchronizes && !"java/lang/Record".equals(superName);
  }

  /** Returns the names of the native methods. */
  Set<String> nativeMethods() {
    return nativeMethods;
  }

  /** Whether nothing in the class can be woven: no code and no field. */
  public boolean isEmpty() {
    return !code && fields.isEmpty();
  }

  /**
   * Whether the class went through the weaver already, and comes again by another agent's hands.
   */
  public boolean isWoven(ClassReader reader) {
    for (Member field : fields) {
      if (field.name().startsWith(MEMBER_PREFIX)) {
        return true;
      }
    }
    return mentionsHooks(reader);
  }

  /** Looks for the class entry of the hooks in the constant pool. */
  private static boolean mentionsHooks(ClassReader reader) {
    char[] buffer = new char[reader.getMaxStringLength()];
    for (int i = 1; i < reader.getItemCount(); i++) {
      int at = reader.getItem(i);
      if (at > 0 && reader.readByte(at - 1) == CONSTANT_CLASS) {
        int name = reader.getItem(reader.readUnsignedShort(at));
        if (reader.readUnsignedShort(name) == Instructions.HOOK_CLASS.length()
            && Instructions.HOOK_CLASS.equals(reader.readUTF8(at, buffer))) {
          return true;
        }
      }
    }
    return false;
  }

  private static final int CONSTANT_CLASS = 7;

  /** The traits of the class, as {@link ClassRecord} sums them. */
  public int traits() {
    return (initializer ? ClassRecord.HAS_INITIALIZER : 0)
        | (inheritsInitializers() ? ClassRecord.INHERITS_INITIALIZERS : 0)
        | (defaultMethod ? ClassRecord.HAS_DEFAULT_METHODS : 0)
        | (!isInterface() && "java/lang/Object".equals(superName) ? ClassRecord.EXTENDS_OBJECT : 0);
  }

  /**
   * The names of the fields that refer to objects, of those that {@code equals} and {@code
   * hashCode} compare; null where these may do something else, or the class does not declare both.
   */
  public String[] comparedFields(RecordedMethod.Reader reader) {
    return comparing == BOTH ? ComparedFields.of(reader) : null;
  }

  /** Whether its initialization may need that of another class outside {@code java.*}. */
  private boolean inheritsInitializers() {
    if (isInterface()) {
      return false;
    }

    for (String name : supertypes) {
      if (!isJdk(name)) {
        return true;
      }
    }
    return false;
  }

  /** Whether only the JDK can define a class of that internal name. */
  public static boolean isJdk(String name) {
    return name.startsWith("java/");
  }
}
