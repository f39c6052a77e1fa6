package programs.model;

import static programs.model.Scenario.inTurn;

import dev.redflag.detectors.multirace.Detection;
import dev.redflag.detectors.multirace.Mode;

/** Threads share objects and arrays that are one unit each. */
public class CoarseUnits {
  static class Pair {
    int left;
    int right;

    static Pair create() {
      return new Pair();
    }
  }

  static class Copy implements Cloneable {
    int left;
    int right;

    Copy copy() throws CloneNotSupportedException {
      return (Copy) clone();
    }
  }

  public static void main(String[] args) throws Exception {
    if (Boolean.getBoolean("modes")) {
      useModes();
      return;
    }
    Pair divided = Pair.create();
    inTurn(() -> divided.left = 1, () -> divided.right = 1);
    int[] halves = new int[2];
    inTurn(() -> halves[0] = 1, () -> halves[1] = 1);
    long[] contended = new long[2];
    inTurn(() -> contended[1] = 1, () -> contended[1] = 2);
    Copy copy = new Copy().copy();
    inTurn(() -> copy.left = 1, () -> copy.right = 1);
  }

  private static void useModes() throws Exception {
    int[] neverChecked = new int[9];
    inTurn(() -> fill(neverChecked), () -> with(Mode.DISABLED, () -> fill(neverChecked)));

    Pair checkedLater = new Pair();
    inTurn(
        () -> checkedLater.left = 1,
        () -> {
          with(Mode.DISABLED, () -> setRight(checkedLater));
          setRight(checkedLater);
        });

    Copy repeated = new Copy();
    inTurn(
        () -> repeated.left = 1,
        () -> {
          repeated.left = 2;
          with(Mode.SUSPENDED, () -> repeated.right = 3);
        });
  }

  private static void with(Mode mode, Runnable code) {
    Detection.inThisThread(mode);
    code.run();
    Detection.inThisThread(null);
  }

  private static void setRight(Pair pair) {
    pair.right = 1;
  }

  private static void fill(int[] array) {
    for (int i = 0; i < array.length; i++) {
      array[i] = i;
    }
  }
}
