package dev.redflag.scan.code;

import dev.redflag.instrument.config.NamePattern;
import dev.redflag.instrument.roles.RoleFact;
import dev.redflag.instrument.roles.SharedByDesign;
import dev.redflag.instrument.roles.Wiring;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;

/** Finds the classes whose code shows that several threads use one instance. */
public final class SharedClasses {
  /** Why a class is taken to be shared. */
  public enum Sign {
    NONE,
    /** It is a task or starts some, which says something only about the state that they use. */
    TASKS,
    /** It takes locks, which says something only about the state that they guard. */
    LOCKS,
    /** Static fields hold all its instances. */
    STATIC,
    /** An annotation or the user says that it is thread-safe. */
    DECLARED,
    /** A container shares it, and its callers are among the scanned classes. */
    BEAN;

    /** Returns true if all of the class's state must be thread-safe. */
    public boolean isByDesign() {
      return this == DECLARED || this == BEAN;
    }
  }

  final SharedByDesign design;
  private final Map<ScannedClass, Sign> signs = new HashMap<>();
  private final Set<ScannedClass> behindProxy = new HashSet<>();

  /** Classifies all classes, given the user's patterns of thread-safe ones. */
  public SharedClasses(
      ScannedCode code, FieldContents contents, TaskStarts tasks, NamePattern threadSafe) {
    design = new SharedByDesign(code, threadSafe);
    Wiring wiring = new Wiring();
    Set<String> locking = new HashSet<>();
    for (ScannedClass type : code.classes()) {
      boolean locks = type.methods.values().stream().anyMatch(ScannedMethod::locks);
      type.methods
          .values()
          .forEach(method -> wiring.add(type.name, method.annotationNodes, method.steps, design));
      for (ScannedField field : type.fields.values()) {
        locks |= field.annotations.contains("GuardedBy");
        if (locks && field.name.startsWith("this$")) {
          locking.add(field.symbol.valueClass());
        } else if (!field.is(Opcodes.ACC_STATIC)
            && contents
                .of(field, false)
                .traits()
                .contains(FieldContents.Trait.SYNCHRONIZED_WRAPPER)) {
          locking.add(type.name);
        }
      }
      if (locks) {
        locking.add(type.name);
      }
    }
    for (ScannedClass type : code.classes()) {
      Sign sign =
          switch (design.intentOf(type.name, wiring)) {
            case THREAD_SAFE, IMMUTABLE -> Sign.DECLARED;
            case SHARED -> Sign.BEAN;
            case STATIC -> Sign.STATIC;
            case NONE -> Sign.NONE;
          };
      if (sign == Sign.NONE
          && !type.annotations.contains("NotThreadSafe")
          && code.ancestors(type.name).stream().anyMatch(above -> locking.contains(above.name))
          && !code.inherits(type, RoleFact.ONE_THREAD_TYPE::lists)) {
        sign = Sign.LOCKS;
      }
      if (design.hasScopedProxy(type.name, wiring)) {
        behindProxy.add(type);
      }
      signs.put(
          type,
          (sign == Sign.NONE && !type.isAnonymous && tasks.hasTasks(type)) ? Sign.TASKS : sign);
    }
  }

  /** Returns the sign of a class, which is null if it was not scanned. */
  public Sign signOf(@Nullable ScannedClass type) {
    return signs.getOrDefault(type, Sign.NONE);
  }

  /** Returns true if the option {@code thread-safe} names a class. */
  public boolean isNamedByUser(ScannedClass type) {
    return design.isDeclared(type.name);
  }

  /** Returns true if a container's proxy gives each request its own instance of a class. */
  public boolean hasScopedProxy(ScannedClass type) {
    return behindProxy.contains(type);
  }

  /** Returns true if a class may have only one instance, whose lock can then guard static state. */
  public boolean maybeSingleton(ScannedClass type) {
    return signOf(type) == Sign.BEAN || signOf(type) == Sign.STATIC;
  }
}
