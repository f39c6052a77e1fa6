package dev.redflag.production.instrument.escape;

import dev.redflag.happensbefore.JdkFact;
import java.util.Set;
import java.util.function.Predicate;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/**
 * Says of a call which references that it hands over or gives back may be known elsewhere then. A
 * call into the JDK may keep all that it gets, unless the table of methods that keep nothing has it
 * ({@link JdkFact#KEEPS_NO_ARGUMENT}).
 *
 * <p>A tracked object is of a class of the program whose superclasses are too. So a variable whose
 * type is a class of the JDK other than {@code Object} never holds one. And a method of the JDK is
 * never called with a descriptor that names a type of the program, save those whose descriptor is
 * the call's own.
 */
final class KeepingCalls {
  private static final String OBJECT = "java/lang/Object";

  /** What the program's own methods of these names do with their arguments is woven. */
  private static final Set<String> COMPARISONS = Set.of("equals", "compareTo", "compare");

  private final Predicate<String> isJdk;

  /**
   * @param isJdk whether a class of an internal name is the JDK's
   */
  KeepingCalls(Predicate<String> isJdk) {
    this.isJdk = isJdk;
  }

  /** Whether a variable of a type may hold a tracked object. */
  boolean mayHold(Type type) {
    return type.getSort() == Type.OBJECT
        && !JdkFact.CONCRETE.holdsFor(type.getInternalName())
        && (type.getInternalName().equals(OBJECT)
            || !isJdk.test(type.getInternalName())
            || !isClassOfJdk(type.getInternalName()));
  }

  /** Whether the type of a field of a class is there for sure, in every JDK and class path. */
  boolean isThere(Type type, String owner) {
    Type element = type.getSort() == Type.ARRAY ? type.getElementType() : type;
    String name = element.getInternalName();
    return element.getSort() != Type.OBJECT
        || name.equals(owner)
        || isJdk.test(name)
            && (JdkFact.CONCRETE.holdsFor(name)
                || JdkFact.COMMON_INTERFACE.holdsFor(name)
                || name.equals(OBJECT));
  }

  /** Names by which exceptions and the like are known to be classes. */
  private static boolean isClassOfJdk(String name) {
    return name.endsWith("Exception") || name.endsWith("Error");
  }

  /**
   * Whether all types of a method are the JDK's, so that it may override, or be, one of the JDK.
   */
  boolean isOfJdk(String descriptor) {
    if (!isOfJdk(Type.getReturnType(descriptor))) {
      return false;
    }
    for (Type argument : Type.getArgumentTypes(descriptor)) {
      if (!isOfJdk(argument)) {
        return false;
      }
    }
    return true;
  }

  private boolean isOfJdk(Type type) {
    Type element = type.getSort() == Type.ARRAY ? type.getElementType() : type;
    return element.getSort() != Type.OBJECT || isJdk.test(element.getInternalName());
  }

  /** Whether a call may run code of the JDK that keeps what it gets. */
  boolean mayKeep(int opcode, String owner, String name, String descriptor) {
    if (owner.startsWith("[") || JdkFact.KEEPS_NO_ARGUMENT.holdsFor(owner + '.' + name)) {
      return owner.startsWith("[") ? false : isClone(name, descriptor);
    }
    if (isJdk.test(owner)) {
      return true;
    }
    boolean constructor = opcode == Opcodes.INVOKESPECIAL && name.equals("<init>");
    return !constructor && !isComparison(name) && isOfJdk(descriptor);
  }

  private static boolean isClone(String name, String descriptor) {
    return name.equals("clone") && descriptor.startsWith("()");
  }

  /** Whether the arguments that a method gets and the result that it gives may be the JDK's. */
  boolean mayBeCalledByJdk(int access, String name, String descriptor) {
    return (access & (Opcodes.ACC_STATIC | Opcodes.ACC_PRIVATE)) == 0
        && !name.equals("<init>")
        && !isComparison(name)
        && isOfJdk(descriptor);
  }

  private static boolean isComparison(String name) {
    return COMPARISONS.contains(name);
  }
}
