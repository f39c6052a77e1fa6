/** An ordinary lost update, run with -Djava.security.manager and the default policy. */
public class Sandboxed {
  static int visits;

  public static void main(String[] args) throws Exception {
    boolean fixed = args.length > 0 && args[0].equals("fixed");
    Runnable visit =
        () -> {
          for (int i = 0; i < 50; i++) {
            if (fixed)
              synchronized (Sandboxed.class) {
                visits++;
              }
            else visits++;
          }
        };
    Thread other = new Thread(visit, "other");
    other.start();
    visit.run();
    other.join();
    if (visits != 100) {
      System.out.println("HARM: " + visits + " visits");
      System.exit(1);
    }
  }
}
