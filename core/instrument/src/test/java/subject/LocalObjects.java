package subject;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Calls on objects of the JDK that stay in the method that makes them, in methods whose names begin
 * with {@code stays}, and on such as leave it, in the others.
 */
@SuppressWarnings({"unused", "JdkObsolete"})
class LocalObjects {
  private List<Object> field;

  static String staysWhenChained(int a) {
    StringBuilder text = new StringBuilder(20).append(a).append(": ").append(2.0);
    text.insert(0, 'x').setLength(3);
    return text.reverse().toString();
  }

  static String staysOnTwoPaths(boolean first) {
    StringBuilder text = first ? new StringBuilder("1") : new StringBuilder();
    for (int i = 0; i < 3; i++) {
      text.append(i);
    }
    return first ? text.substring(1) : "" + text.length();
  }

  static int staysWhileItIsGoneThrough(String given) {
    List<String> list = new ArrayList<>();
    list.add(given);
    list.add(0, "0");
    int sum = 0;
    for (String s : list) {
      sum += s.length();
    }
    list.removeIf(s -> s.isEmpty());
    Collection<String> set = new HashSet<>();
    for (Iterator<String> i = set.iterator(); i.hasNext(); ) {
      i.next();
      i.remove();
    }
    return sum + list.toArray().length;
  }

  static Object staysWithoutWhatItHolds(Object key, long other) {
    Map<Object, Object> map = new HashMap<>();
    map.put(key, other);
    map.merge(key, 1, (a, b) -> b);
    for (Object o : map.values()) {
      if (o == key) {
        return map.get(o);
      }
    }
    TreeMap<Integer, Object> sorted = new TreeMap<>();
    sorted.putAll(Map.of());
    BitSet bits = new BitSet();
    bits.set(3, 5);
    bits.get(1, 4).flip(2);
    return new PriorityQueue<>(List.of(key)).poll();
  }

  static String isHandedOn() {
    StringBuilder text = new StringBuilder();
    text.append(1);
    String.valueOf((Object) text);
    return text.toString();
  }

  static StringBuilder isReturnedByAnotherName() {
    StringBuilder text = new StringBuilder();
    return text.append(1).append(2);
  }

  void isStored() {
    List<Object> list = new ArrayList<>();
    list.add(1);
    field = list;
  }

  static Supplier<Object> isCaptured() {
    List<Object> list = new ArrayList<>();
    list.add(1);
    return () -> list.get(0);
  }

  static Object isInAnArray() {
    StringBuilder[] all = new StringBuilder[1];
    StringBuilder text = new StringBuilder();
    all[0] = text;
    text.append(1);
    return all;
  }

  static Object isInACollection() {
    List<Object> inner = new ArrayList<>();
    inner.add(1);
    return List.of(inner);
  }

  static Iterator<Object> leavesWithItsIterator() {
    List<Object> list = new ArrayList<>();
    list.add(1);
    return list.iterator();
  }

  static Collection<Object> leavesWithItsValues() {
    Map<Object, Object> map = new HashMap<>();
    map.put(1, 2);
    return map.values();
  }

  static Map.Entry<Object, Object> leavesWithAnEntry() {
    Map<Object, Object> map = new HashMap<>();
    map.put(1, 2);
    return map.entrySet().iterator().next();
  }

  static List<Object> leavesWithAPart() {
    List<Object> list = new ArrayList<>();
    list.add(1);
    return list.subList(0, 1);
  }

  /** What the collection's {@code forEach} is handed leads to the deque. */
  static int isFilledByAnother(Collection<Object> given) {
    ArrayDeque<Object> deque = new ArrayDeque<>(given);
    return deque.size();
  }

  static int isFilledByAnotherLater(Collection<Object> given) {
    ArrayDeque<Object> deque = new ArrayDeque<>();
    deque.addAll(given);
    return deque.size();
  }

  static void isGiven(List<Object> given) {
    given.add(1);
  }

  static void isOneOfTwo(List<Object> given) {
    List<Object> list = given == null ? new ArrayList<>() : given;
    list.add(1);
  }

  static void isLocked() {
    List<Object> list = new ArrayList<>();
    synchronized (list) {
      list.add(1);
    }
  }

  static boolean isCompared() {
    List<Object> list = new ArrayList<>();
    list.add(1);
    return list.equals(List.of(1));
  }

  static void isOfTheProgram() {
    List<Object> list = new ArrayList<>() {};
    list.add(1);
  }
}
