package dev.redflag.production.datacollider;

import dev.redflag.production.instrument.sampling.AccessSite;
import dev.redflag.production.runtime.sampling.ResolvedMember;
import dev.redflag.runtime.memory.Memory;
import java.lang.reflect.Modifier;

/**
 * A field as an instruction names it.
 *
 * @param owner binary name of the class that the instruction names, which may inherit the field
 * @param name the field's name
 * @param type its descriptor
 */
record FieldName(String owner, String name, String type) {

  /** The field that an access names; null for an element or a call. */
  static FieldName of(AccessSite access) {
    return access.isElement() || access.isCall()
        ? null
        : new FieldName(access.fieldOwner(), access.field(), access.type());
  }

  /** Whether another name may be that of the same field, by all but the owner. */
  boolean resembles(FieldName other) {
    return name.equals(other.name) && type.equals(other.type);
  }

  /** What {@link #resembles} compares, as a number. */
  static int hash(String name, String type) {
    return name.hashCode() * 31 + type.hashCode();
  }

  /**
   * Whether accesses to it can race: not where it is final or volatile, or cannot be found.
   *
   * @param named the owner
   */
  boolean canRace(Class<?> named) {
    // Resolving would link a class that has not run, and that may load others.
    ResolvedMember field =
        (named == null || Memory.U.shouldBeInitialized(named))
            ? null
            : ResolvedMember.field(named, name, type);
    return field != null && (field.modifiers() & (Modifier.FINAL | Modifier.VOLATILE)) == 0;
  }
}
