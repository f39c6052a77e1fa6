package programs;

import dev.redflag.api.Detection;
import dev.redflag.api.Detection.Mode;

/** Disables MultiRace through the API, except in the threads that turn it on for one field. */
public class Configured {
  static int checked;
  static int unchecked;

  public static void main(String[] args) throws InterruptedException {
    Detection.everywhere(Mode.DISABLED);
    Runnable body =
        () -> {
          Detection.inThisThread(Mode.ON);
          checked = 1;
          Detection.inThisThread(Mode.DEFAULT);
          unchecked = 1;
        };
    Thread other = new Thread(body);
    other.start();
    body.run();
    other.join();
    System.out.println("done");
  }
}
