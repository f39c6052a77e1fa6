package dev.redflag.instrument.classfile;

import dev.redflag.runtime.config.ShadowLayout;
import dev.redflag.runtime.shadow.EntryFields;
import dev.redflag.runtime.site.ClassRecord;
import dev.redflag.runtime.site.FieldRecord;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.Opcodes;

/**
 * The fields that are woven into a class to hold the shadows of its own instance fields.
 *
 * <p>They follow from the class file, the layout and the scope alone, and stand behind the class's
 * own fields in their order: every later transformation of the class yields the same, as the JVM
 * demands.
 */
public final class Members {
  private static final int ACCESS = Opcodes.ACC_TRANSIENT | Opcodes.ACC_SYNTHETIC;

  private static final int VISIBILITY =
      Opcodes.ACC_PUBLIC | Opcodes.ACC_PROTECTED | Opcodes.ACC_PRIVATE;

  /** Entries of the constant pool that are left to the hooks. */
  private static final int SPARE_CONSTANTS = 8_000;

  private static final int MAX_CONSTANTS = 65_535;
  private static final int MAX_FIELDS = 65_535;
  private static final BiPredicate<String, String> NO_FIELDS = (name, descriptor) -> false;

  /** The fields with their members, the side member, and whether there is an entry field. */
  public record Planned(FieldRecord[] fields, String sideMember, boolean entryField) {}

  private Members() {}

  /**
   * Plans the members of a class.
   *
   * @param lazy whether the words of single fields are allocated at the first check of an object
   * @param checked which of the class's plain fields have theirs, by name and descriptor
   * @param lateFinals the final fields that are checked like plain ones
   * @param wanted whether the class may have members at all
   */
  public static Planned plan(
      ClassShape shape,
      ShadowLayout layout,
      boolean lazy,
      BiPredicate<String, String> checked,
      Set<String> lateFinals,
      boolean wanted) {
    boolean with = wanted && !shape.isInterface();
    Planned planned = plan(shape, layout, lazy, with ? checked : NO_FIELDS, lateFinals, with, 0);
    int added = names(planned).size();
    if (shape.fields.size() + added > MAX_FIELDS
        || shape.constants + added + SPARE_CONSTANTS > MAX_CONSTANTS) {
      return plan(shape, layout, lazy, NO_FIELDS, lateFinals, false, 0);
    }
    return planned;
  }

  private static Planned plan(
      ClassShape shape,
      ShadowLayout layout,
      boolean lazy,
      BiPredicate<String, String> plain,
      Set<String> lateFinals,
      boolean volatiles,
      int ordinal) {
    FieldRecord[] fields = new FieldRecord[shape.fields.size()];
    boolean side = false;
    for (ClassShape.Member f : shape.fields) {
      String write = null;
      String read = null;
      int exempt = Opcodes.ACC_STATIC | (lateFinals.contains(f.name()) ? 0 : Opcodes.ACC_FINAL);
      if ((f.access() & exempt) == 0) {
        if ((f.access() & Opcodes.ACC_VOLATILE) != 0) {
          write = volatiles ? ClassShape.MEMBER_PREFIX + "v" + ordinal : null;
        } else if (plain.test(f.name(), f.descriptor())) {
          switch (layout) {
            case WORDS -> {
              write = lazy ? null : ClassShape.MEMBER_PREFIX + "w" + ordinal;
              read = lazy ? null : ClassShape.MEMBER_PREFIX + "r" + ordinal;
              side = true;
            }
            case REFERENCE -> write = ClassShape.MEMBER_PREFIX + "s" + ordinal;
            case OBJECT -> {
              write = ClassShape.MEMBER_PREFIX + "w";
              read = ClassShape.MEMBER_PREFIX + "r";
              side = true;
            }
            case NONE -> {}
          }
        }
      }
      fields[ordinal] = new FieldRecord(f.name(), f.descriptor(), f.access(), ordinal, write, read);
      ordinal++;
    }
    return new Planned(
        fields,
        side ? ClassShape.MEMBER_PREFIX + "side" : null,
        volatiles && shape.isLikelySynchronizer());
  }

  private static Set<String> names(Planned planned) {
    Set<String> names = new LinkedHashSet<>(); // in the object layout fields share their members
    for (FieldRecord f : planned.fields()) {
      if (f.writeMember() != null) {
        names.add(f.writeMember());
      }
      if (f.readMember() != null) {
        names.add(f.readMember());
      }
      if (f.isLateFinal()) {
        names.add(FieldRecord.CONSTRUCTION_MEMBER);
      }
    }
    if (planned.sideMember() != null) {
      names.add(planned.sideMember());
    }
    if (planned.entryField()) {
      names.add(EntryFields.NAME);
    }
    return names;
  }

  /** The names of a class's members, in the order of their declaration. */
  public static List<String> names(ClassRecord record) {
    return List.copyOf(names(new Planned(record.fields, record.sideMember, record.hasEntryField)));
  }

  /**
   * Declares the members of a class. What belongs to a field is as visible as the field, and what
   * belongs to several as the most visible of them: code that may access it loads them too. All
   * else is private.
   */
  public static void declare(ClassRecord record, ClassVisitor to) {
    Map<String, Integer> visibility = new HashMap<>();
    for (FieldRecord f : record.fields) {
      if (f.readMember() != null) {
        visibility.merge(f.writeMember(), f.access() & VISIBILITY, Members::wider);
        visibility.merge(f.readMember(), f.access() & VISIBILITY, Members::wider);
      }
    }
    for (String name : names(record)) {
      boolean word =
          name.startsWith("w", ClassShape.MEMBER_PREFIX.length())
              || name.startsWith("r", ClassShape.MEMBER_PREFIX.length());
      int access = ACCESS | visibility.getOrDefault(name, Opcodes.ACC_PRIVATE);
      to.visitField(access, name, word ? "J" : "Ljava/lang/Object;", null, null).visitEnd();
    }
  }

  /** Of two visibilities the one that lets more code in. */
  private static int wider(int a, int b) {
    for (int access : new int[] {Opcodes.ACC_PUBLIC, Opcodes.ACC_PROTECTED, 0}) {
      if (a == access || b == access) {
        return access;
      }
    }
    return a;
  }

  /** Whether a field has words of its own as members, not shared with other fields. */
  static boolean areOf(FieldRecord f) {
    return f.readMember() != null && !areShared(f);
  }

  /** Whether a field has words as members that all fields of the object share. */
  public static boolean areShared(FieldRecord f) {
    return f.readMember() != null
        && f.readMember().length() == ClassShape.MEMBER_PREFIX.length() + 1;
  }
}
