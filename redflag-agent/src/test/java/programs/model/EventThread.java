package programs.model;

import static programs.model.Scenario.inTurn;
import static programs.model.Scenario.use;

import dev.redflag.invisible.Turn;
import java.awt.EventQueue;
import java.lang.reflect.InvocationTargetException;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import javax.swing.SwingUtilities;
import javax.swing.SwingWorker;

/** Work that is handed to the AWT event thread. Only the fields named racy have races. */
public class EventThread {
  static int ordered;
  static int racyAfterThePost;
  static int racyBetweenPosters;
  static int racyWithoutWaiting;

  public static void main(String[] args) throws Exception {
    System.setProperty("java.awt.headless", "true");
    handOver();
    worker();
    races();
    successor();
    System.out.println(ordered);
  }

  static void handOver() throws Exception {
    ordered++;
    SwingUtilities.invokeAndWait(() -> ordered++);
    ordered++;
    EventQueue.invokeLater(() -> ordered++);
    try {
      EventQueue.invokeAndWait(
          () -> {
            ordered++;
            throw new IllegalStateException();
          });
    } catch (InvocationTargetException expected) {
      ordered++;
    }
  }

  static void worker() throws Exception {
    CountDownLatch processed = new CountDownLatch(2);
    int published = Scenario.nextTurn();
    EventQueue.invokeLater(() -> Turn.await(published));
    new SwingWorker<Void, int[]>() {
      @Override
      protected Void doInBackground() {
        for (int i = 0; i < 2; i++) {
          int[] chunk = new int[1];
          chunk[0] = i;
          publish(chunk);
        }
        Turn.give(published);
        return null;
      }

      @Override
      protected void process(List<int[]> chunks) {
        for (int[] chunk : chunks) {
          ordered += chunk[0];
          processed.countDown();
        }
      }
    }.execute();
    processed.await();
  }

  static void races() throws Exception {
    int written = Scenario.nextTurn();
    int posted = Scenario.nextTurn();
    EventQueue.invokeLater(() -> Turn.await(posted));
    EventQueue.invokeLater(() -> use(racyAfterThePost));
    racyAfterThePost = 1;
    Turn.give(written);
    EventQueue.invokeLater(() -> {});
    Turn.give(posted);

    inTurn(
        () -> {
          racyBetweenPosters = 1;
          EventQueue.invokeLater(() -> {});
        },
        () -> {
          EventQueue.invokeLater(() -> {});
          use(racyBetweenPosters);
        });

    int ran = Scenario.nextTurn();
    EventQueue.invokeLater(() -> racyWithoutWaiting = 1);
    EventQueue.invokeLater(() -> Turn.give(ran));
    Turn.await(ran);
    EventQueue.invokeLater(() -> {});
    use(racyWithoutWaiting);
  }

  /** The event thread ends when it is idle, and the next event starts another. */
  static void successor() throws Exception {
    Thread[] first = new Thread[1];
    EventQueue.invokeAndWait(() -> first[0] = Thread.currentThread());
    inTurn(
        () -> {
          EventQueue.invokeLater(() -> ordered++);
          first[0].join();
        },
        () -> EventQueue.invokeAndWait(() -> ordered++));
  }
}
