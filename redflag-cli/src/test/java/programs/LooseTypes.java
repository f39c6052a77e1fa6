package programs;

import java.util.ArrayList;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Races whose advice depends on what the code does, and not on the declared types of the fields.
 */
public final class LooseTypes {
  private static final Object NONE = new Object();

  private Object compared = NONE;
  private Object text = NONE;
  private Object list = NONE;

  private LooseTypes parent;
  private String path;
  private String title;
  private int hash;

  public static void main(String[] args) throws InterruptedException {
    LooseTypes shared = new LooseTypes();
    shared.parent = new LooseTypes();
    AtomicBoolean mayStart = new AtomicBoolean();
    Thread other =
        new Thread(
            () -> {
              while (!mayStart.getOpaque()) {
                Thread.yield();
              }
              shared.writeCompared(new ArrayList<>());
              shared.writeText("done");
              shared.writeList(new ArrayList<>());
              shared.fillCaches();
            });
    other.start();
    System.out.println(shared.read());
    shared.fillCaches();
    mayStart.setOpaque(true);
    other.join();
  }

  private void writeCompared(Object answer) {
    compared = answer;
  }

  private void writeText(Object answer) {
    text = answer;
  }

  private void writeList(Object answer) {
    list = answer;
  }

  private String read() {
    return (compared == NONE ? "" : "ready") + text + list;
  }

  private void fillCaches() {
    System.out.println(title() + path() + hash());
  }

  private String path() {
    if (path == null) {
      path = parent == null ? "/" : parent.path() + "x/";
    }
    return path;
  }

  private String title() {
    if (title == null) {
      title = path().strip();
    }
    return title;
  }

  private int hash() {
    if (hash == 0) {
      hash = 1 + path.length() + title.length();
    }
    return hash;
  }
}
