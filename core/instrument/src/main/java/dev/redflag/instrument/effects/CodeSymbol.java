package dev.redflag.instrument.effects;

import org.jspecify.annotations.Nullable;

/** A field or method as an instruction names it, or a class if the name is empty. */
public record CodeSymbol(String owner, String name, String descriptor) {
  static final CodeSymbol NONE = ofClass("");

  static CodeSymbol ofClass(String name) {
    return new CodeSymbol(name, "", "");
  }

  /** Returns the name and descriptor, which identify a method in its class. */
  public String signature() {
    return name + descriptor;
  }

  /** Returns the internal name of the field's or result's class; empty for other types. */
  public String valueClass() {
    int start = descriptor.indexOf(')') + 1;
    return descriptor.startsWith("L", start)
        ? descriptor.substring(start + 1, descriptor.length() - 1)
        : "";
  }

  /** Symbols are hot keys, and a record's generated methods are slow without the optimizing JIT. */
  @Override
  public boolean equals(@Nullable Object other) {
    return this == other
        || (other instanceof CodeSymbol that
            && name.equals(that.name)
            && owner.equals(that.owner)
            && descriptor.equals(that.descriptor));
  }

  @Override
  public int hashCode() {
    return 31 * owner.hashCode() + name.hashCode() + descriptor.length();
  }
}
