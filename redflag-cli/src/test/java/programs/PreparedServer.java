package programs;

import java.util.concurrent.atomic.AtomicBoolean;

/** Three independent variables are prepared together. An inner class also shares a log. */
public final class PreparedServer {
  private int limit;
  private Thread[] workers;
  private int mode;
  private boolean isOpen;
  private int requests;

  private final int[] log = new int[4];
  private int logged;

  private final class Worker implements Runnable {
    private final AtomicBoolean mayStart;

    Worker(AtomicBoolean mayStart) {
      this.mayStart = mayStart;
    }

    @Override
    public void run() {
      while (!mayStart.getOpaque()) {
        Thread.yield();
      }
      System.out.println(mode + " " + isOpen + " " + limit);
      count();
      append();
    }
  }

  public static void main(String[] args) throws InterruptedException {
    PreparedServer server = new PreparedServer();
    server.prepare(args.length);
    AtomicBoolean mayStart = new AtomicBoolean();
    server.start(mayStart);
    server.open();
    server.count();
    server.append();
    mayStart.setOpaque(true);
    server.workers[0].join();
  }

  private void prepare(int size) {
    limit = Math.max(size, 1);
    workers = new Thread[0];
    mode = 0;
    isOpen = false;
    requests = 0;
  }

  private void start(AtomicBoolean mayStart) {
    workers = new Thread[1];
    workers[0] = new Thread(new Worker(mayStart));
    workers[0].start();
    setMode(1);
  }

  private void setMode(int next) {
    mode = next;
  }

  private void open() {
    isOpen = true;
  }

  private void count() {
    requests++;
  }

  private void append() {
    log[logged++] = 1;
  }
}
