package dev.redflag.rows.memory;

import dev.redflag.twins.shared.ObjectFields;
import java.lang.reflect.Array;
import java.util.regex.Pattern;

/** Copies the JDK's counters that keep their value in more than one field. The hooks are off. */
final class CounterCopy {

  private static final Pattern CLASSES =
      Pattern.compile(
          "java\\.util\\.concurrent\\.atomic\\.((Long|Double)(Adder|Accumulator)|Atomic(Integer|Long|Reference)Array)");

  private CounterCopy() {}

  static boolean supports(Object object) {
    return CLASSES.matcher(object.getClass().getName()).matches();
  }

  static Object of(Object counter) {
    return ObjectFields.copyOf(
        counter, part -> part.getClass().isArray() ? copyOfArray(part) : part);
  }

  private static Object copyOfArray(Object array) {
    Class<?> element = array.getClass().getComponentType();
    int length = Array.getLength(array);
    Object copy = Array.newInstance(element, length);
    System.arraycopy(array, 0, copy, 0, length);
    if (element.getName().endsWith("Striped64$Cell") && copy instanceof Object[] cells) {
      for (int i = 0; i < length; i++) {
        if (cells[i] != null) {
          cells[i] = ObjectFields.shallowCopy(cells[i]);
        }
      }
    }
    return copy;
  }
}
