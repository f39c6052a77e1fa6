package dev.redflag.happensbefore;

import org.objectweb.asm.Type;

/**
 * Which methods of a class a row is about.
 *
 * @param name the method's name; {@code *} for every method that no other row names
 * @param parameters simple names of the parameter types, comma-separated; {@code *} for any
 */
public record MethodPattern(String name, String parameters) {
  static final String ANY = "*";

  // The generated equals method would be linked by method handles, which delays every JVM's start.
  @Override
  public boolean equals(Object other) {
    return other instanceof MethodPattern pattern
        && name.equals(pattern.name)
        && parameters.equals(pattern.parameters);
  }

  @Override
  public int hashCode() {
    return 31 * name.hashCode() + parameters.hashCode();
  }

  /** Whether it names one overload, not all of a name. */
  public boolean isExact() {
    return !parameters.equals(ANY);
  }

  /** Whether it stands for every method that no other row names. */
  public boolean isRest() {
    return name.equals(ANY);
  }

  /** Returns the number of parameters of an exact pattern. */
  public int parameterCount() {
    int count = parameters.isEmpty() ? 0 : 1;
    for (int i = 0; i < parameters.length(); i++) {
      count += parameters.charAt(i) == ',' ? 1 : 0;
    }
    return count;
  }

  /** Returns N if the object of an action is argN or a field of it, and otherwise 0. */
  public static int argumentOf(String object) {
    boolean isArgument =
        object.startsWith("arg") && (object.length() == 4 || object.startsWith(".", 4));
    return isArgument ? Math.max(0, Character.digit(object.charAt(3), 10)) : 0;
  }

  @Override
  public String toString() {
    return isRest() ? ANY : name + "(" + parameters + ")";
  }

  /** The parameters of a method descriptor as patterns write them. */
  public static String parametersOf(String descriptor) {
    StringBuilder text = new StringBuilder();
    for (Type parameter : Type.getArgumentTypes(descriptor)) {
      String type = parameter.getClassName();
      int from = Math.max(type.lastIndexOf('.'), type.lastIndexOf('$')) + 1;
      text.append(text.isEmpty() ? "" : ",").append(type, from, type.length());
    }
    return text.toString();
  }
}
