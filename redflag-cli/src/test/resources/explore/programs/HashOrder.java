import java.util.*;

/** Fails for one of the many orders that identity hash codes can give a set. */
public class HashOrder {
  public static void main(String[] args) {
    List<Object> items = new ArrayList<>();
    for (int i = 0; i < 12; i++) items.add(new Object());
    if (new HashSet<>(items).iterator().next() == items.get(7))
      throw new AssertionError("unlucky order");
  }
}
