package programs.model;

import dev.redflag.invisible.Turn;

/** One thread is held before its read of a static field, while another initializes the class. */
public class Initializing {
  static class Holder {
    static int direct = 42;
    static int indirect;

    static {
      assign();
    }

    static void assign() {
      indirect = 42;
    }
  }

  static int readDirect() {
    return Holder.direct;
  }

  static int readIndirect() {
    return Holder.indirect;
  }

  public static void main(String[] args) throws Exception {
    Class.forName("programs.model.Initializing$Holder", false, Initializing.class.getClassLoader());
    Turn.init();
    boolean direct = args[0].equals("direct");
    Thread reader = new Thread(() -> Scenario.use(direct ? readDirect() : readIndirect()));
    reader.start();
    while (reader.isAlive() && reader.getState() != Thread.State.TIMED_WAITING) {
      Thread.yield();
    }
    System.out.println(reader.isAlive() ? "held" : "not held");
    Class.forName("programs.model.Initializing$Holder");
    reader.join();
  }
}
