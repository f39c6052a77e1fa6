package dev.redflag.scan.code;

import dev.redflag.instrument.config.NamePattern;
import dev.redflag.instrument.roles.SharedByDesign;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;

/** Finds the classes whose code shows that several threads use one instance. */
public final class SharedClasses {
  private static final Set<String> PROMISES = Set.of("ThreadSafe", "Immutable", "Sharable");

  /**
   * One thread at a time uses such an object. It locks by tradition, or so that others can close
   * it.
   */
  private static final Pattern FOR_ONE_THREAD =
      Pattern.compile(
          "java/(io|nio|sql|lang)/.*(InputStream|Reader|Channel|Statement|ResultSet|Exception|Error)");

  /** Why a class is taken to be shared. */
  public enum Sign {
    NONE,
    /** It takes locks, which says something only about the state that they guard. */
    LOCKS,
    /** An annotation or the user says that it is thread-safe. */
    DECLARED,
    /** A container shares it, and its callers are among the scanned classes. */
    BEAN;

    /** Returns true if all of the class's state must be thread-safe. */
    public boolean isByDesign() {
      return this == DECLARED || this == BEAN;
    }
  }

  private final Map<ScannedClass, Sign> signs = new HashMap<>();
  private final Set<String> inStaticFields = new HashSet<>();

  /** Classifies all classes, given the user's patterns of thread-safe ones. */
  public SharedClasses(ScannedCode code, FieldContents contents, NamePattern threadSafe) {
    SharedByDesign design = new SharedByDesign(code, threadSafe);
    Set<String> locking = new HashSet<>();
    for (ScannedClass type : code.classes()) {
      boolean locks = type.methods.values().stream().anyMatch(ScannedMethod::locks);
      for (ScannedField field : type.fields.values()) {
        if (field.is(Opcodes.ACC_STATIC)) {
          inStaticFields.add(field.symbol.valueClass());
          inStaticFields.addAll(contents.of(field, false).classes());
        } else if (locks && field.name.startsWith("this$")) {
          locking.add(field.symbol.valueClass());
        } else if (contents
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
      Set<ScannedClass> ancestors = code.ancestors(type.name);
      if (design.intentOf(type.name) != SharedByDesign.Intent.NONE) {
        boolean declared =
            ancestors.stream()
                .anyMatch(
                    above ->
                        design.isDeclared(above.name)
                            || !Collections.disjoint(above.annotations, PROMISES));
        signs.put(type, declared ? Sign.DECLARED : Sign.BEAN);
      } else if (!type.annotations.contains("NotThreadSafe")
          && ancestors.stream().anyMatch(above -> locking.contains(above.name))
          && !code.inherits(type, FOR_ONE_THREAD)) {
        signs.put(type, Sign.LOCKS);
      }
    }
  }

  /** Returns the sign of a class, which is null if it was not scanned. */
  public Sign signOf(@Nullable ScannedClass type) {
    return signs.getOrDefault(type, Sign.NONE);
  }

  /** Returns true if a class may have only one instance, whose lock can then guard static state. */
  public boolean maybeSingleton(ScannedClass type) {
    return signOf(type) == Sign.BEAN || inStaticFields.contains(type.name);
  }
}
