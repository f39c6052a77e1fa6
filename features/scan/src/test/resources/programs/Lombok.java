import java.util.ArrayList;
import java.util.List;
import lombok.Data;
import lombok.Getter;
import lombok.Locked;
import lombok.NonNull;
import lombok.Synchronized;
import lombok.experimental.Accessors;

public class Lombok {
  @interface Service {}

  public static class Inbox {
    @Getter private final List<String> live = new ArrayList<>(); // candidate: collection-misuse
    @Getter private int unread; // candidate: unordered-access
    private int total;

    @Getter(lazy = true)
    private final String name = toString();

    @Synchronized
    public int add(String message) {
      live.add(message);
      unread++;
      return ++total;
    }
  }

  public static class Gauge {
    private int reads; // candidate: lost-update
    private int level;

    @Locked.Read
    public int read() {
      reads++;
      return level;
    }

    @Locked.Write
    public void raise() {
      level++;
    }
  }

  @Service
  @Data
  @Accessors(chain = true)
  public static class Page {
    @NonNull private String title;
    private int hits; // candidate: unordered-access

    public void hit() {
      setHits(getHits() + 1);
    }
  }
}
