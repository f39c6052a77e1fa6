package dev.redflag.instrument.roles;

import dev.redflag.instrument.classfile.ClassFiles;
import dev.redflag.instrument.classfile.RecordedMethod;
import dev.redflag.instrument.flow.Instructions;
import dev.redflag.instrument.roles.MethodRole.Guard;
import dev.redflag.instrument.roles.MethodRole.Purpose;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * Decides when an application calls a method. Annotations and interfaces are the strongest
 * evidence, then the method's code, and then its name. Safe for use by several threads.
 */
public final class MethodPurposes {
  private final ClassFiles files;
  private final DeclaredFacts declared;
  private final Map<String, ClassNode> classes = Collections.synchronizedMap(new HashMap<>());
  private final PlainSetters setters =
      new PlainSetters(call -> find(call.owner, call.name, call.desc));

  /** Creates a reader that shares what another one knows about the same files. */
  public MethodPurposes(ClassFiles files, DeclaredFacts declared) {
    this.files = files;
    this.declared = declared;
  }

  /** Returns the role of a method that a class, given by its internal name, declares. */
  public MethodRole of(String owner, String name, String descriptor) {
    MethodNode method = find(owner, name, descriptor);
    return method == null ? MethodRole.UNKNOWN : of(classOf(owner), method);
  }

  /** Returns the role of the method that a stack frame runs. */
  public MethodRole of(StackTraceElement frame) {
    ClassNode type = classOf(frame.getClassName().replace('.', '/'));
    List<MethodRole> roles = methodsAt(frame).stream().map(m -> of(type, m)).toList();
    return roles.stream().map(MethodRole::purpose).distinct().count() == 1
        ? roles.get(0)
        : MethodRole.UNKNOWN;
  }

  /** Returns all overloads if the line does not distinguish them. */
  private List<MethodNode> methodsAt(StackTraceElement frame) {
    ClassNode type = classOf(frame.getClassName().replace('.', '/'));
    String name = frame.getMethodName().replace("$default", ""); // Kotlin's default arguments.
    List<MethodNode> named =
        type.methods.stream()
            .filter(m -> m.name.equals(name) && (m.access & Opcodes.ACC_BRIDGE) == 0)
            .toList();
    int line = frame.getLineNumber();
    List<MethodNode> atLine =
        named.stream().filter(m -> line >= 0 && !Instructions.onLine(m, line).isEmpty()).toList();
    return atLine.isEmpty() ? named : atLine;
  }

  /** Returns the role of a method that the caller has read. */
  public MethodRole of(ClassNode type, MethodNode method) {
    Set<RoleFact> facts = factsOf(type, method);
    Purpose purpose = declaredPurpose(type, method, facts);
    return new MethodRole(
        purpose == null ? apparentPurpose(type, method) : purpose,
        guardOf(type, method, facts),
        facts,
        method.access);
  }

  private Set<RoleFact> factsOf(ClassNode type, MethodNode method) {
    Set<RoleFact> facts = EnumSet.noneOf(RoleFact.class);
    facts.addAll(declared.of(RecordedMethod.annotationsOf(method)));
    if (inherits(type, method, RoleFact.HANDLER_METHOD) || implementsHandler(type, method)) {
      facts.add(RoleFact.HANDLER);
    }
    return facts.isEmpty() ? Set.of() : facts;
  }

  /** The annotations of a web interface are often on an interface that is generated from it. */
  private boolean implementsHandler(ClassNode type, MethodNode method) {
    return (method.access & Opcodes.ACC_PUBLIC) != 0
        && type.interfaces.stream()
            .filter(name -> !declared.outlines.outsideJdk(name).marks.isEmpty())
            .map(name -> find(name, method.name, method.desc))
            .anyMatch(
                above ->
                    above != null
                        && declared
                            .of(RecordedMethod.annotationsOf(above))
                            .contains(RoleFact.HANDLER));
  }

  private @Nullable Purpose declaredPurpose(
      ClassNode type, MethodNode method, Set<RoleFact> facts) {
    if (method.name.equals("<init>")) {
      Set<RoleFact> ofClass = declared.ofClass(type.name);
      return (ofClass.contains(RoleFact.SINGLETON) && !DeclaredFacts.forbidsSharing(ofClass))
          ? Purpose.LIFECYCLE
          : Purpose.OPERATION;
    } else if (facts.contains(RoleFact.HANDLER)) {
      return Purpose.OPERATION;
    } else if (facts.contains(RoleFact.SERIAL_TASK)
        || handlesStartEvent(method)
        || inherits(type, method, RoleFact.SERIAL_METHOD)) {
      return Purpose.SERIAL;
    } else if (facts.contains(RoleFact.LISTENER)) {
      return Purpose.OPERATION;
    }
    return (facts.contains(RoleFact.CALLBACK) || inherits(type, method, RoleFact.CALLBACK_METHOD))
        ? Purpose.LIFECYCLE
        : null;
  }

  private Purpose apparentPurpose(ClassNode type, MethodNode method) {
    if (setters.contains(type.name, method)) {
      return Purpose.SETTER;
    } else if (hasLifecycleName(method)) {
      return Purpose.MAYBE_LIFECYCLE;
    }
    return mayConfigure(type, method) ? Purpose.MAYBE_START_UP : Purpose.OPERATION;
  }

  /** A container locks around the methods that its proxy can override, but not its callbacks. */
  private Guard guardOf(ClassNode type, MethodNode method, Set<RoleFact> facts) {
    if (facts.contains(RoleFact.GUARDED)) {
      return Guard.CALLER;
    }
    Set<RoleFact> ofClass = declared.ofClass(type.name);
    if ((method.access & (Opcodes.ACC_STATIC | Opcodes.ACC_PRIVATE)) != 0
        || method.name.equals("<init>")
        || facts.contains(RoleFact.NO_LOCK)
        || (ofClass.contains(RoleFact.NO_LOCK) && lockOf(facts) == Guard.NONE)) {
      return Guard.NONE;
    }
    return lockOf(lockOf(facts) == Guard.NONE ? ofClass : facts);
  }

  private static Guard lockOf(Set<RoleFact> facts) {
    return facts.contains(RoleFact.READ_LOCK)
        ? Guard.READ
        : facts.contains(RoleFact.WRITE_LOCK) ? Guard.WRITE : Guard.NONE;
  }

  private static boolean handlesStartEvent(MethodNode method) {
    return Stream.concat(
            Stream.of(method.desc),
            RecordedMethod.annotationsOf(method).stream().map(mark -> String.valueOf(mark.values)))
        .anyMatch(text -> text.contains("Event;") && RoleFact.START_EVENT.lists(text));
  }

  /** An aware bean has other setters too, so there the type must also name the property. */
  private boolean inherits(ClassNode type, MethodNode method, RoleFact methods) {
    for (String name : declared.frameworkTypesOf(type.name)) {
      if ((!name.endsWith("Aware") || ("set" + name).equals(method.name + "Aware"))
          && methods.lists(name + '.' + method.name)) {
        return true;
      }
    }
    return false;
  }

  /** With an argument, as in {@code close(ticket)}, the same verbs name ordinary operations. */
  private static boolean hasLifecycleName(MethodNode method) {
    return method.desc.startsWith("()")
        && (RoleFact.INITIALIZING.lists(method.name)
            || RoleFact.STARTING.lists(method.name)
            || RoleFact.ENDING.lists(method.name));
  }

  /** A method that computes a result, or that adds its arguments to a bean, serves requests. */
  private boolean mayConfigure(ClassNode type, MethodNode method) {
    String name = method.name;
    if (RoleFact.INITIALIZING.lists(name)
        || name.equals("main")
        || ((method.access & Opcodes.ACC_STATIC) != 0
            && (RoleFact.REGISTERING.listsVerbOf(name) || RoleFact.SWITCHING.lists(name)))) {
      return true;
    } else if (!method.desc.endsWith(")V") && !method.desc.endsWith(")L" + type.name + ';')) {
      return false;
    } else if (isFluentSetter(method)) {
      return true;
    }
    boolean hasSettingVerb =
        RoleFact.SETTING.listsVerbOf(name)
            || RoleFact.SWITCHING.listsVerbOf(name)
            || RoleFact.INITIALIZING.listsVerbOf(name);
    return switch (Type.getArgumentCount(method.desc)) {
      case 0 -> hasSettingVerb || isCalledByCallback(type, method);
      case 1 -> hasSettingVerb && codeOf(method).anyMatch(MethodPurposes::replacesValue);
      default -> false;
    };
  }

  /** The caller has checked that the result is void or of the method's own class. */
  private static boolean isFluentSetter(MethodNode method) {
    return !method.desc.endsWith(")V")
        && codeOf(method).anyMatch(insn -> insn.getOpcode() == Opcodes.PUTFIELD)
        && codeOf(method)
            .noneMatch(
                insn ->
                    insn.getOpcode() == Opcodes.GETFIELD || insn.getOpcode() == Opcodes.GETSTATIC);
  }

  private static boolean replacesValue(AbstractInsnNode insn) {
    return PlainSetters.isStore(insn)
        || (insn instanceof MethodInsnNode call
            && (call.name.equals("clear") || call.name.startsWith("set")));
  }

  private boolean isCalledByCallback(ClassNode type, MethodNode method) {
    for (MethodNode caller : type.methods) {
      for (AbstractInsnNode insn : caller.instructions) {
        if (insn instanceof MethodInsnNode call
            && call.name.equals(method.name)
            && call.owner.equals(type.name)
            && call.desc.equals(method.desc)
            && (hasLifecycleName(caller)
                || declaredPurpose(type, caller, factsOf(type, caller)) == Purpose.LIFECYCLE)) {
          return true;
        }
      }
    }
    return false;
  }

  private static Stream<AbstractInsnNode> codeOf(MethodNode method) {
    return Stream.of(method.instructions.toArray());
  }

  private @Nullable MethodNode find(String owner, String name, String descriptor) {
    return Instructions.methodOf(classOf(owner), name, descriptor);
  }

  /** Returns a class without members if its file cannot be read. */
  private ClassNode classOf(String name) {
    ClassNode type = classes.get(name);
    if (type == null) {
      type = files.parse(name, ClassReader.SKIP_FRAMES);
      type = type == null ? new ClassNode() : type;
      classes.put(name, type);
    }
    return type;
  }
}
