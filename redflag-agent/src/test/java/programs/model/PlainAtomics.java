package programs.model;

import static programs.model.Scenario.inTurn;
import static programs.model.Scenario.use;

import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.AtomicReferenceArray;

/** Plain accesses of atomic variables. Only those in the methods named racy have races. */
public class PlainAtomics {
  @SuppressWarnings("serial")
  static class Counter extends AtomicLong {}

  public static void main(String[] args) throws Exception {
    racyPlainAndPlain();
    racyInASubclass();
    racyPlainAndVolatile();
    racyUpdateAndPlain();
    racyElement();
    ordered();
  }

  static void racyPlainAndPlain() throws Exception {
    AtomicInteger atomic = new AtomicInteger();
    inTurn(() -> atomic.setPlain(1), () -> use(atomic.getPlain()));
  }

  static void racyInASubclass() throws Exception {
    Counter atomic = new Counter();
    inTurn(() -> atomic.setPlain(1), () -> atomic.setPlain(2));
  }

  static void racyPlainAndVolatile() throws Exception {
    AtomicReference<String> atomic = new AtomicReference<>();
    inTurn(() -> atomic.setPlain("one"), () -> use(atomic.get()));
  }

  static void racyUpdateAndPlain() throws Exception {
    AtomicBoolean atomic = new AtomicBoolean();
    inTurn(() -> atomic.compareAndSet(false, true), () -> use(atomic.getPlain()));
  }

  static void racyElement() throws Exception {
    AtomicLongArray atomic = new AtomicLongArray(2);
    inTurn(() -> atomic.setPlain(1, 1), () -> use(atomic.getPlain(1)));
  }

  static void ordered() throws Exception {
    AtomicIntegerArray numbers = new AtomicIntegerArray(6);
    inTurn(() -> numbers.setPlain(0, 1), () -> numbers.setPlain(1, 1));
    inTurn(() -> numbers.compareAndSet(2, 7, 8), () -> use(numbers.getPlain(2)));
    inTurn(() -> numbers.setOpaque(3, 1), () -> numbers.set(3, 2), () -> numbers.getOpaque(3));
    inTurn(
        () -> {
          numbers.setPlain(4, 1);
          numbers.updateAndGet(4, value -> value + 1);
        },
        () -> {
          numbers.incrementAndGet(4);
          use(numbers.getPlain(4));
        });
    AtomicReferenceArray<String> names = new AtomicReferenceArray<>(1);
    inTurn(
        () -> {
          names.setPlain(0, "one");
          names.setRelease(0, "two");
        },
        () -> {
          use(names.getAcquire(0));
          names.setPlain(0, "three");
        });
  }
}
