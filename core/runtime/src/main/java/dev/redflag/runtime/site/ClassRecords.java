package dev.redflag.runtime.site;

import dev.redflag.runtime.memory.DeclaredFields;
import dev.redflag.runtime.memory.InjectedFields;
import dev.redflag.runtime.memory.Memory;
import dev.redflag.runtime.shadow.TableShadow;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The registry of woven classes. A class's record is dropped with its loader.
 *
 * <p>Lock order: this class's monitor may be held while that of {@link Sites} is taken.
 */
@NullMarked
public final class ClassRecords {
  private static @Nullable ClassRecord[] classes = new ClassRecord[1 << 10];

  private static int classCount = 1;

  private static final Map<String, ClassRecord> BOOT_CLASSES = new HashMap<>();

  private ClassRecords() {}

  /**
   * Registers a class that is being woven. A class that is woven again keeps its record.
   *
   * @param traits the sum of the traits that {@link ClassRecord} defines
   * @param compared the fields by which objects of the class are compared
   */
  public static synchronized ClassRecord register(
      String name,
      @Nullable ClassLoader loader,
      FieldRecord[] fields,
      @Nullable String sideMember,
      int traits,
      String @Nullable [] compared) {
    dropUnloaded();
    Map<String, ClassRecord> byName =
        loader == null ? BOOT_CLASSES : LoaderRecords.TABLE.get(loader).classes;
    ClassRecord known = byName.get(name);
    if (known != null) {
      return known;
    }
    ClassRecord made =
        new ClassRecord(name, classCount, loader, fields, sideMember, traits, compared);
    if (classCount == classes.length) {
      classes = Arrays.copyOf(classes, classCount << 1);
    }
    classes[classCount++] = made;
    byName.put(name, made);
    return made;
  }

  /**
   * Returns the reference fields by which objects of a class are compared. Returns null if the
   * class was not woven, or if its {@code equals} or {@code hashCode} may do something else.
   */
  public static String @Nullable [] compared(Class<?> c) {
    ClassRecord record = classRecord(c.getName(), c.getClassLoader());
    return record == null ? null : record.compared;
  }

  /** Returns whether the initializer of a loaded class has finished. */
  public static boolean isInitialized(Class<?> c) {
    return !Memory.U.shouldBeInitialized(c);
  }

  /** Returns whether a loaded class has the injected field of that name. */
  public static boolean hasMember(Class<?> c, String member) {
    boolean isWord =
        member.startsWith("$redflag$w")
            || member.startsWith("$redflag$r")
            || member.equals(ClassUse.USER_FIELD);
    return InjectedFields.offset(c, member, isWord ? long.class : Object.class) >= 0;
  }

  /**
   * Returns whether a loaded class itself declares a field. For a class that was woven, this does
   * not load the types of its fields.
   */
  public static boolean declares(Class<?> c, String field) {
    ClassRecord record =
        c.getClassLoader() == null ? null : classRecord(c.getName(), c.getClassLoader());
    if (record == null) {
      return DeclaredFields.has(c, field);
    }
    for (FieldRecord declared : record.fields) {
      if (declared.name().equals(field)) {
        return true;
      }
    }
    return false;
  }

  /** Returns the record of a class, if it was woven. */
  public static synchronized @Nullable ClassRecord classRecord(
      String name, @Nullable ClassLoader loader) {
    if (loader == null) {
      return BOOT_CLASSES.get(name);
    }
    LoaderRecords records = LoaderRecords.TABLE.find(loader);
    return records == null ? null : records.classes.get(name);
  }

  /** Returns the record of a loaded class, if it was woven. This form is fast enough for hooks. */
  public static @Nullable ClassRecord classRecord(Class<?> c) {
    return LoadedRecords.of(c);
  }

  /** Returns the record with that id, unless its class was unloaded. */
  public static @Nullable ClassRecord classRecord(int number) {
    return classes[number];
  }

  /**
   * Returns the records of the woven classes of that name in all loaders. This is a linear search.
   */
  public static synchronized List<ClassRecord> classRecords(String name) {
    List<ClassRecord> found = new ArrayList<>();
    for (ClassRecord record : classes) {
      if (record != null && record.name.equals(name)) {
        found.add(record);
      }
    }
    return found;
  }

  /** Returns the class whose static fields have that shadow. This is a linear search. */
  public static synchronized @Nullable ClassRecord ofStatics(TableShadow statics) {
    for (ClassRecord record : classes) {
      if (record != null && record.statics == statics) {
        return record;
      }
    }
    return null;
  }

  /** Drops the classes of unloaded loaders, and frees their site ids. */
  static synchronized void dropUnloaded() {
    for (LoaderRecords l = LoaderRecords.takeGone(); l != null; l = l.next()) {
      for (ClassRecord record : l.classes.values()) {
        classes[record.number] = null;
        Sites.free(record);
      }
    }
  }
}
