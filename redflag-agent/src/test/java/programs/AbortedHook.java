package programs;

/**
 * Ends a thread in a state that {@code Thread.stop} can leave behind, and then joins it. The
 * argument assigns a flag of the thread's state, such as {@code inRuntime=true}.
 */
public final class AbortedHook {
  private static int joined;

  private AbortedHook() {}

  public static void main(String[] args) throws Exception {
    String[] assignment = args[0].split("=", -1);
    var current = Class.forName("dev.redflag.runtime.thread.Threads").getMethod("current");
    var flag = current.getReturnType().getField(assignment[0]);
    boolean value = Boolean.parseBoolean(assignment[1]);
    Thread worker =
        new Thread(
            () -> {
              try {
                Object state = current.invoke(null);
                flag.setBoolean(state, flag.getBoolean(state)); // links the reflective calls
                joined++;
                flag.setBoolean(state, value);
              } catch (ReflectiveOperationException e) {
                throw new IllegalStateException(e);
              }
            });
    worker.start();
    worker.join();
    joined++;
    System.out.println(joined);
  }
}
