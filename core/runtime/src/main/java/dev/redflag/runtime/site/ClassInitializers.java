package dev.redflag.runtime.site;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Finds the initializers that happen before each use of a class (JLS 12.4.2). */
@NullMarked
public final class ClassInitializers {
  private ClassInitializers() {}

  /**
   * Returns the classes with an initializer among a class and the supertypes that are initialized
   * with it.
   *
   * @return null if one of them is still running, or the loader does not find the class by name
   */
  public static @Nullable List<ClassRecord> findFinished(ClassRecord used) {
    List<ClassRecord> initializers = new ArrayList<>();
    add(used, initializers);
    if (used.inheritsInitializers) {
      try {
        addInherited(Class.forName(used.name, false, used.loader()), initializers);
      } catch (ClassNotFoundException e) {
        return null;
      }
    }
    for (ClassRecord initializer : initializers) {
      if (!initializer.initialised) {
        return null;
      }
    }
    return initializers;
  }

  private static void add(@Nullable ClassRecord record, List<ClassRecord> initializers) {
    if (record != null && record.hasInitializer) {
      initializers.add(record);
    }
  }

  /** Collects the supertypes that are initialized with a class (JLS 12.4.2, step 7). */
  public static void addInherited(Class<?> c, List<ClassRecord> initializers) {
    Class<?> superclass = c.getSuperclass();
    if (superclass != null) {
      add(ClassRecords.classRecord(superclass), initializers);
      addInherited(superclass, initializers);
    }
    for (Class<?> implemented : c.getInterfaces()) {
      // Only an interface with default methods is initialized with its implementations.
      ClassRecord record = ClassRecords.classRecord(implemented);
      if (record != null && record.hasDefaultMethods) {
        add(record, initializers);
      }
      addInherited(implemented, initializers);
    }
  }
}
