package dev.redflag.instrument.effects;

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
}
