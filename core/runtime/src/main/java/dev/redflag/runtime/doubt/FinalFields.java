package dev.redflag.runtime.doubt;

import dev.redflag.runtime.site.ClassRecord;
import dev.redflag.runtime.site.ClassRecords;
import dev.redflag.runtime.site.FieldRecord;
import org.jspecify.annotations.Nullable;

/**
 * Doubts about data that a constructor wrote and stored in a final field. A thread that reaches the
 * data through that field sees those writes even without happens-before (JLS 17.5), but a run does
 * not show by which path a thread reached an object.
 */
public final class FinalFields {
  private FinalFields() {}

  /**
   * Returns the doubt about a read that races with an earlier write, or null.
   *
   * @param type the array type, or the class of the object whose field or state was written
   * @param writer the stack trace of the write
   * @param readerStart the stack trace at which the reading thread was started
   */
  public static @Nullable String doubt(
      String type, StackTraceElement[] writer, StackTraceElement[] readerStart) {
    for (StackTraceElement frame : writer) {
      if (frame.getMethodName().equals("<init>") && !constructs(readerStart, frame)) {
        String field = finalFieldFor(frame.getClassName(), type);
        if (field != null) {
          return "A constructor made the write, and Redflag does not model that the final field "
              .concat(field)
              .concat(" makes it visible to a thread that reads through that field.");
        }
      }
    }
    return null;
  }

  /** A thread that the constructor itself starts has the object before its fields are frozen. */
  private static boolean constructs(StackTraceElement[] stack, StackTraceElement constructor) {
    for (StackTraceElement frame : stack) {
      if (frame.getMethodName().equals("<init>")
          && frame.getClassName().equals(constructor.getClassName())) {
        return true;
      }
    }
    return false;
  }

  private static @Nullable String finalFieldFor(String className, String type) {
    if (className.equals(type)) {
      return null; // a field of the object under construction itself
    }
    for (ClassRecord record : ClassRecords.classRecords(className)) {
      for (FieldRecord field : record.fields) {
        if (field.isFinal() && !field.isStatic() && mayHold(field.descriptor(), type)) {
          return className.concat(".").concat(field.name());
        }
      }
      // The constructor may pass the data to that of its superclass.
      String parent = record.superName;
      String inherited = parent == null ? null : finalFieldFor(parent.replace('/', '.'), type);
      if (inherited != null) {
        return inherited;
      }
    }
    return null;
  }

  private static boolean mayHold(String descriptor, String type) {
    if (type.endsWith("[]")) {
      return descriptor.startsWith("[") && elementName(descriptor).equals(elementOf(type));
    }
    if (type.startsWith("java.util.")) { // usually declared by an interface
      return descriptor.startsWith("Ljava/util/")
          && !descriptor.startsWith("Ljava/util/concurrent/");
    }
    return elementName(descriptor).equals(type);
  }

  private static String elementOf(String arrayType) {
    return arrayType.substring(0, arrayType.indexOf('['));
  }

  /** The source name of a descriptor's type, without array dimensions. */
  private static String elementName(String descriptor) {
    String element = descriptor.substring(descriptor.lastIndexOf('[') + 1);
    return switch (element.charAt(0)) {
      case 'Z' -> "boolean";
      case 'B' -> "byte";
      case 'C' -> "char";
      case 'S' -> "short";
      case 'I' -> "int";
      case 'J' -> "long";
      case 'F' -> "float";
      case 'D' -> "double";
      default -> element.substring(1, element.length() - 1).replace('/', '.');
    };
  }
}
