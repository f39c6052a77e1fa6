package dev.redflag.twins.roots;

import dev.redflag.instrument.classfile.CodeOrigin;
import dev.redflag.runtime.memory.Memory;
import dev.redflag.runtime.site.ClassRecord;
import dev.redflag.runtime.site.ClassRecords;
import dev.redflag.runtime.site.FieldContent;
import dev.redflag.runtime.site.FieldRecord;
import java.lang.ref.Reference;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The reference fields that each class declares. It avoids reflection where it can, because that
 * loads their types.
 */
final class ReferenceFields extends ClassValue<List<ReferenceFields.Member>> {
  /**
   * One field.
   *
   * @param isOfJdk whether a class of the JDK declares it, so that paths leave it out
   */
  record Member(String name, long offset, boolean isStatic, boolean isOfJdk) {
    /** Reads the field of an object or, if it is static, of its class. */
    @Nullable Object valueIn(Object holder) {
      return Memory.U.getReference(holder, offset);
    }
  }

  @Override
  protected List<Member> computeValue(Class<?> type) {
    List<Member> members = new ArrayList<>();
    String prefix = type.getName() + '.';
    boolean isOfJdk =
        type.isHidden()
            || CodeOrigin.isJdk(
                type.getName().replace('.', '/'), type.getModule(), type.getClassLoader());
    ClassRecord record = isOfJdk ? null : ClassRecords.classRecord(type);
    if (record != null) {
      for (FieldRecord field : record.fields) {
        if (field.descriptor().length() > 1 && !isGenerated(field)) {
          members.add(
              new Member(
                  prefix + field.name(),
                  FieldContent.offsetOf(field, type),
                  field.isStatic(),
                  false));
        }
      }
      return members;
    }
    for (Field field : declaredFields(type)) {
      // The other fields of a reference lead to unrelated references.
      boolean leadsAway = type == Reference.class && !field.getName().equals("referent");
      if (!field.getType().isPrimitive()
          && !Modifier.isStatic(field.getModifiers())
          && !leadsAway) {
        members.add(
            new Member(
                prefix + field.getName(), Memory.U.objectFieldOffset(field), false, isOfJdk));
      }
    }
    return members;
  }

  private static boolean isGenerated(FieldRecord field) {
    return field.isStatic() && field.name().startsWith("$");
  }

  private static Field[] declaredFields(Class<?> type) {
    try {
      return type.getDeclaredFields();
    } catch (LinkageError e) {
      return new Field[0]; // An optional dependency is missing.
    }
  }
}
