package dev.redflag.runtime.site;

import dev.redflag.runtime.config.FieldFilter;
import dev.redflag.runtime.config.RuntimeConfig;
import dev.redflag.runtime.memory.DeclaredFields;
import dev.redflag.runtime.shadow.ShadowTable;
import dev.redflag.runtime.shadow.Slot;
import dev.redflag.runtime.shadow.TableShadow;
import dev.redflag.runtime.sync.SyncObject;
import dev.redflag.runtime.sync.SyncTable;
import java.lang.reflect.Field;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Finds the declaration of the field that a site names, as JVMS 5.4.3.2 does, and the place of its
 * shadow.
 */
@NullMarked
public final class FieldResolver {
  private FieldResolver() {}

  /** Resolves the field of a site. Returns null if its class cannot be found now. */
  static @Nullable Binding resolve(Site site, @Nullable Object target) {
    Class<?> named = findNamedClass(site, target);
    if (named == null) {
      return null;
    }
    Binding found = site.isStatic() ? resolveStatic(named, site) : resolveInstance(named, site);
    if (found.slot == Slot.VOLATILE || (site.checked() && watches(found))) {
      return found;
    }
    return found.unchecked();
  }

  /** Resolves a field that is known by reflection. */
  static Binding resolve(Field f) {
    Class<?> c = f.getDeclaringClass();
    ClassRecord record = ClassRecords.classRecord(c.getName(), c.getClassLoader());
    FieldRecord field =
        record == null ? null : record.field(f.getName(), f.getType().descriptorString());
    if (record != null && field != null) {
      return bindField(c, record, field);
    }
    Field[] declared = c.getDeclaredFields();
    for (int i = 0; i < declared.length; i++) {
      if (declared[i].equals(f)) {
        return bindUnwoven(
            c,
            new FieldRecord(
                f.getName(), f.getType().descriptorString(), f.getModifiers(), i, null, null));
      }
    }
    return unknown(c);
  }

  /** Notes that a field of a woven class may be accessed through a handle from now on. */
  public static synchronized void noteHandle(Binding binding) {
    if (binding.declaring != null && watches(binding)) {
      binding.declaring.noteHandle(binding.field);
    }
  }

  private static boolean watches(Binding found) {
    FieldFilter filter = RuntimeConfig.get().fieldFilter();
    return filter == null
        || found.field == null
        || filter.watches(found.declaringName, found.field.name());
  }

  /**
   * Finds the class that the instruction names, among the target's classes or through the site's
   * loader.
   */
  private static @Nullable Class<?> findNamedClass(Site site, @Nullable Object target) {
    Class<?> named =
        target == null ? null : DeclaredFields.ownerNamed(target.getClass(), site.fieldOwner());
    try {
      return named != null ? named : Class.forName(site.fieldOwner(), false, site.owner().loader());
    } catch (Throwable t) {
      return null; // the instruction itself is about to fail in the same way
    }
  }

  private static Binding resolveInstance(Class<?> named, Site site) {
    for (Class<?> c = named; c != null; c = c.getSuperclass()) {
      ClassRecord record = ClassRecords.classRecord(c.getName(), c.getClassLoader());
      FieldRecord field = record == null ? null : record.field(site.field(), site.descriptor());
      if (record != null && field != null) {
        return bindField(c, record, field);
      }
      if (record == null) {
        Binding unwoven = bindUnwoven(c, site);
        if (unwoven != null) {
          return unwoven;
        }
      }
    }
    return unknown(named);
  }

  /** Searches a class, then its superinterfaces, then its superclass. */
  private static Binding resolveStatic(Class<?> c, Site site) {
    Binding found = declaredStatic(c, site);
    if (found == null) {
      for (Class<?> i : c.getInterfaces()) {
        found = resolveStatic(i, site);
        if (found.field != null) {
          return found;
        }
      }
      Class<?> above = c.getSuperclass();
      found = above == null ? unknown(c) : resolveStatic(above, site);
    }
    return found;
  }

  private static @Nullable Binding declaredStatic(Class<?> c, Site site) {
    ClassRecord record = ClassRecords.classRecord(c.getName(), c.getClassLoader());
    if (record == null) {
      return bindUnwoven(c, site);
    }
    FieldRecord field = record.field(site.field(), site.descriptor());
    return field == null ? null : bindField(c, record, field);
  }

  private static Binding unknown(Class<?> c) {
    return new Binding(null, null, c.getName(), -1, -1, Slot.UNTRACKED, 0, null, null);
  }

  private static Binding bindField(Class<?> c, ClassRecord record, FieldRecord field) {
    int ordinal = field.ordinal();
    if (field.isStatic()) {
      long slot =
          field.isVolatile()
              ? Slot.VOLATILE
              : field.isFinal() ? Slot.UNTRACKED : TableShadow.slot(ordinal);
      return new Binding(
          record,
          field,
          record.name,
          -1,
          -1,
          slot,
          ordinal,
          record.statics,
          record.staticSyncs[ordinal]);
    }
    MemberOffsets offsets = record.offsets(c);
    long slot = offsets.slot(ordinal);
    int location = ordinal;
    if (slot == Slot.TABLE) {
      location += countInheritedFields(c);
      slot = location < ShadowTable.UNWOVEN_LOCATIONS ? slot : Slot.UNTRACKED;
    }
    return new Binding(
        record,
        field,
        record.name,
        offsets.side,
        offsets.sync(ordinal),
        slot,
        location,
        null,
        null);
  }

  /** Counts the fields of the superclasses. The count is the first location of the class itself. */
  private static int countInheritedFields(Class<?> c) {
    int fields = 0;
    try {
      for (Class<?> s = c.getSuperclass(); s != null; s = s.getSuperclass()) {
        fields += s.getDeclaredFields().length;
      }
    } catch (Throwable t) {
      return ShadowTable.UNWOVEN_LOCATIONS; // a field's type cannot be loaded: no location is safe
    }
    return fields;
  }

  /**
   * Resolves a field by reflection, in a class that was not woven. Returns null if the class
   * declares no such field.
   */
  private static @Nullable Binding bindUnwoven(Class<?> c, Site site) {
    Field[] declared;
    try {
      declared = c.getDeclaredFields();
    } catch (Throwable t) {
      return unknown(c); // a field's type cannot be loaded: nothing can be known of the class
    }
    for (int i = 0; i < declared.length; i++) {
      Field f = declared[i];
      if (f.getName().equals(site.field())
          && f.getType().descriptorString().equals(site.descriptor())) {
        return bindUnwoven(
            c, new FieldRecord(f.getName(), site.descriptor(), f.getModifiers(), i, null, null));
      }
    }
    return null;
  }

  private static Binding bindUnwoven(Class<?> c, FieldRecord field) {
    int location = (field.isStatic() ? 0 : countInheritedFields(c)) + field.ordinal();
    boolean fits = location < ShadowTable.UNWOVEN_LOCATIONS;
    TableShadow statics = null;
    SyncObject sync = null;
    long slot;
    if (field.isVolatile()) {
      slot = Slot.VOLATILE;
      sync = field.isStatic() ? SyncTable.VOLATILES.get(c) : null;
    } else if (field.isFinal() || !fits) {
      slot = Slot.UNTRACKED;
    } else if (field.isStatic()) {
      statics = ShadowTable.UNWOVEN.get(c);
      slot = TableShadow.slot(location);
    } else {
      slot = Slot.TABLE;
    }
    return new Binding(null, field, c.getName(), -1, -1, slot, location, statics, sync);
  }

  /**
   * Returns the field at a location of {@link ShadowTable#UNWOVEN}. This loads no class, because
   * the field types were loaded when the location was bound.
   *
   * @param of the object, or the class if the field is static
   */
  public static @Nullable Field unwovenField(Object of, int location) {
    try {
      return of instanceof Class<?> c
          ? fieldAt(c.getDeclaredFields(), location)
          : instanceField(of.getClass(), location);
    } catch (Throwable t) {
      return null;
    }
  }

  private static @Nullable Field instanceField(Class<?> c, int location) {
    Class<?> above = c.getSuperclass();
    int inherited = above == null ? 0 : countInheritedFields(c);
    return location < inherited
        ? instanceField(above, location)
        : fieldAt(c.getDeclaredFields(), location - inherited);
  }

  private static @Nullable Field fieldAt(Field[] fields, int i) {
    return i < fields.length ? fields[i] : null;
  }
}
