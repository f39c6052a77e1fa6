package subject;

import java.util.Iterator;
import java.util.List;
import java.util.function.Supplier;

/** Iterators that stay in their method, where its name begins with {@code stays}, and others. */
class LocalIterators {
  static Iterator<?> field;

  static int staysInNestedLoops(List<List<String>> rows) {
    int sum = 0;
    for (List<String> row : rows) {
      for (String cell : row) {
        sum += cell.length();
      }
    }
    return sum;
  }

  static void staysWhileItRemoves(Iterable<?> all) {
    for (Iterator<?> i = all.iterator(); i.hasNext(); ) {
      i.next();
      i.remove();
    }
  }

  static void isStoredLater(List<?> all) {
    Iterator<?> i = all.iterator();
    i.next();
    field = i;
  }

  static Supplier<?> isCaptured(List<?> all) {
    Iterator<?> i = all.iterator();
    i.next();
    return i::next;
  }

  static Object isOneOfTwo(List<?> all) {
    return (all.isEmpty() ? field : all.iterator()).next();
  }

  static Object isGiven(Iterator<?> given) {
    return given.next();
  }
}
