package programs;

import dev.redflag.invisible.Turn;

/** The main thread initializes a class and makes it hot. Another thread then reads a field. */
public final class HotClassUse {
  static int writtenBefore;

  static final class Hot {
    static int value = Integer.getInteger("unset", 1);

    private Hot() {}

    static int next(int i) {
      return i + 1;
    }
  }

  static final class Finalized {
    private final Runnable read;

    Finalized(Runnable read) {
      this.read = read;
    }

    @Override
    @SuppressWarnings({"deprecation", "removal", "Finalize"})
    protected void finalize() {
      read.run();
    }
  }

  private static volatile boolean done;
  private static Object garbage;

  private HotClassUse() {}

  /** The arguments are the reader, "thread" or "finalizer", and whether it "uses" the class. */
  public static void main(String[] args) throws Exception {
    Turn.init();
    boolean uses = args[1].equals("uses");
    Runnable read =
        () -> {
          Turn.await(1);
          System.out.println(uses ? Hot.value + writtenBefore : 1 + writtenBefore);
          done = true;
        };
    if (args[0].equals("thread")) {
      new Thread(read).start();
    } else {
      garbage = new Finalized(read);
    }
    done = false; // a release, at which the edge to the finalizer ends
    writtenBefore = 1;
    int i = 0;
    while (i < 100_000) {
      i = Hot.next(i);
    }
    Turn.give(1);
    if (garbage != null) {
      garbage = null;
      while (!done) {
        System.gc();
      }
    }
  }
}
