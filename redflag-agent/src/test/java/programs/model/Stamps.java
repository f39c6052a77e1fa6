package programs.model;

import static programs.model.Scenario.inTurn;
import static programs.model.Scenario.use;

import dev.redflag.invisible.Turn;
import java.util.concurrent.locks.StampedLock;

/** Reads under optimistic stamps. Only the fields named racy have races. */
public class Stamps {
  static final StampedLock LOCK = new StampedLock();

  static int ordered;
  static int racyBeforeAJoin;
  static int racyInAField;
  static int racyBeforeTheWriter;
  static int racyBeforeTheExit;
  static long kept;

  static void write(Runnable action) {
    long stamp = LOCK.writeLock();
    action.run();
    LOCK.unlockWrite(stamp);
  }

  static Thread written(Runnable action) {
    int done = Scenario.nextTurn();
    Thread writer =
        new Thread(
            () -> {
              write(action);
              Turn.give(done);
            });
    writer.start();
    Turn.await(done);
    return writer;
  }

  public static void main(String[] args) throws Exception {
    validated();
    beforeAJoin();
    inAField();
    beforeTheWriter();
    written(() -> racyBeforeTheExit = 1);
    if (LOCK.tryOptimisticRead() != 0) {
      use(racyBeforeTheExit);
    }
    System.exit(0);
  }

  static void validated() {
    written(() -> ordered = 1);
    long stamp = LOCK.tryOptimisticRead();
    int seen = ordered;
    use(LOCK.validate(stamp) ? seen : 0);
  }

  static void beforeAJoin() throws Exception {
    Thread writer = written(() -> racyBeforeAJoin = 1);
    long stamp = LOCK.tryOptimisticRead();
    use(racyBeforeAJoin);
    writer.join();
  }

  static void inAField() throws Exception {
    inTurn(
        () -> write(() -> racyInAField = 1),
        () -> {
          kept = LOCK.tryOptimisticRead();
          use(racyInAField);
          LOCK.unlockRead(LOCK.readLock());
        });
  }

  static void beforeTheWriter() throws Exception {
    inTurn(
        () -> {
          LOCK.tryOptimisticRead();
          use(racyBeforeTheWriter);
        },
        () -> write(() -> racyBeforeTheWriter = 1));
  }
}
