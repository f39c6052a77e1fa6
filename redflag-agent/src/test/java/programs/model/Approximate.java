package programs.model;

import static programs.model.Scenario.inTurn;
import static programs.model.Scenario.use;

import dev.redflag.invisible.Turn;
import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.WeakHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.StampedLock;

/**
 * Accesses for which the model is approximate. The methods named suspected have no race, and the
 * methods named racy have a similar, real one.
 */
public class Approximate {
  static class Frozen {
    final int[] cells = new int[1];

    Frozen() {
      cells[0] = 1;
    }
  }

  static class Open {
    long[] cells = new long[1];

    Open() {
      cells[0] = 1;
    }
  }

  static final StampedLock LOCK = new StampedLock();
  static long stamp;
  static int guarded;

  public static void main(String[] args) throws Exception {
    suspectedListElements();
    racyListElement();
    suspectedWords();
    racyWord();
    suspectedWeakValues();
    racyWeakKeys();
    suspectedOpaqueKeys();
    racyOpaqueKey();
    suspectedParts();
    suspectedPutAll();
    racyPutAll();
    suspectedAccessOrder();
    racyAccessOrder();
    suspectedFinalArray();
    suspectedInheritedFinal();
    racyPlainArray();
    suspectedSecondValidation();
  }

  static void suspectedListElements() throws Exception {
    List<String> list = new LinkedList<>(List.of("a", "b"));
    inTurn(() -> list.set(0, "c"), () -> list.set(1, "d"));
  }

  static void racyListElement() throws Exception {
    List<String> list = new LinkedList<>(List.of("a", "b"));
    inTurn(() -> list.set(1, "c"), () -> list.get(1));
  }

  static void suspectedWords() throws Exception {
    BitSet bits = new BitSet();
    bits.set(200);
    inTurn(() -> bits.set(1), () -> bits.set(100));
  }

  static void racyWord() throws Exception {
    BitSet bits = new BitSet();
    bits.set(200);
    inTurn(() -> bits.set(1), () -> bits.set(2));
  }

  static void suspectedWeakValues() throws Exception {
    Map<String, Integer> map = new WeakHashMap<>(Map.of("a", 0, "b", 0));
    inTurn(() -> map.put("a", 1), () -> map.put("b", 1));
  }

  static void racyWeakKeys() throws Exception {
    Map<String, Integer> map = new WeakHashMap<>();
    inTurn(() -> map.put("a", 1), () -> map.put("b", 1));
  }

  static void suspectedOpaqueKeys() throws Exception {
    Map<List<Integer>, Integer> map = new HashMap<>(Map.of(List.of(1), 0, List.of(2), 0));
    inTurn(() -> map.put(List.of(1), 1), () -> map.put(List.of(2), 1));
  }

  static void racyOpaqueKey() throws Exception {
    Map<List<Integer>, Integer> map = new HashMap<>(Map.of(List.of(1), 0, List.of(2), 0));
    inTurn(() -> map.put(List.of(1), 1), () -> map.get(List.of(1)));
  }

  static void suspectedParts() throws Exception {
    TreeMap<String, Integer> map = new TreeMap<>(Map.of("a", 0, "b", 0));
    Map<String, Integer> head = map.headMap("b");
    Map<String, Integer> tail = map.tailMap("b");
    inTurn(() -> head.replaceAll((key, value) -> 1), () -> tail.replaceAll((key, value) -> 2));
  }

  static void suspectedPutAll() throws Exception {
    Map<String, Integer> map = new TreeMap<>(Map.of("a", 0, "b", 0));
    inTurn(() -> map.putAll(Map.of("a", 1)), () -> map.get("b"));
  }

  static void racyPutAll() throws Exception {
    Map<String, Integer> map = new TreeMap<>(Map.of("b", 0));
    inTurn(() -> map.putAll(Map.of("a", 1)), () -> map.get("b"));
  }

  static Map<String, Integer> inAccessOrder() {
    Map<String, Integer> map = new LinkedHashMap<>(4, 0.75f, true);
    map.put("first", 0);
    map.put("last", 0);
    return map;
  }

  static void suspectedAccessOrder() throws Exception {
    Map<String, Integer> map = inAccessOrder();
    inTurn(() -> map.get("last"), () -> map.get("last"));
  }

  static void racyAccessOrder() throws Exception {
    Map<String, Integer> map = inAccessOrder();
    inTurn(() -> map.get("first"), () -> map.get("first"));
  }

  static void suspectedFinalArray() throws Exception {
    AtomicReference<Frozen> slot = new AtomicReference<>();
    inTurn(() -> slot.setOpaque(new Frozen()), () -> use(slot.getOpaque().cells[0]));
  }

  static class Codes {
    final Map<String, Integer> byName;

    Codes(Map<String, Integer> byName) {
      this.byName = byName;
    }
  }

  static final class StatusCodes extends Codes {
    StatusCodes() {
      super(all());
    }

    static Map<String, Integer> all() {
      Map<String, Integer> all = new LinkedHashMap<>();
      all.put("open", 1);
      return all;
    }
  }

  static void suspectedInheritedFinal() throws Exception {
    AtomicReference<Codes> slot = new AtomicReference<>();
    inTurn(() -> slot.setOpaque(new StatusCodes()), () -> slot.getOpaque().byName.get("open"));
  }

  static void racyPlainArray() throws Exception {
    AtomicReference<Open> slot = new AtomicReference<>();
    inTurn(() -> slot.setOpaque(new Open()), () -> use(slot.getOpaque().cells[0]));
  }

  static void suspectedSecondValidation() throws Exception {
    int validated = Scenario.nextTurn();
    int written = Scenario.nextTurn();
    Scenario.together(
        () -> {
          stamp = LOCK.tryOptimisticRead();
          use(LOCK.validate(stamp));
          Turn.give(validated);
          Turn.await(written);
          int seen = guarded;
          use(LOCK.validate(stamp) ? seen : 0);
        },
        () -> {
          Turn.await(validated);
          long write = LOCK.writeLock();
          guarded = 1;
          LOCK.unlockWrite(write);
          Turn.give(written);
        });
  }
}
