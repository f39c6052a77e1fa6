package mailer;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A library without any synchronization. Each singleton is reached in another way. */
public final class Mail {
  public static final class Letter {
    private final Fonts fonts = Fonts.shared();

    public String render(String name) {
      return Templates.getInstance().find(name);
    }

    public void style(String name) {
      fonts.used.add(name);
    }

    public void stamp() {
      count(Postage.Holder.INSTANCE);
    }

    private static void count(Postage postage) {
      postage.stamps++;
    }
  }

  public static final class Parcel {
    private final Routes routes;

    private Parcel(Routes routes) {
      this.routes = routes;
    }

    public static Parcel create() {
      return new Parcel(Routes.ALL);
    }

    public void send() {
      routes.known.add("north");
    }
  }

  public static final class Outbox {
    private final List<String> waiting = new ArrayList<>();

    public void add(String letter) {
      waiting.add(letter);
    }
  }

  public static final class Courier {
    private final Outbox outbox;

    public Courier(Outbox outbox) {
      this.outbox = outbox;
    }

    public void post() {
      outbox.waiting.add("card");
    }
  }

  public static final class Headers {
    private final Map<String, String> values = new HashMap<>();

    public Map<String, String> asMap() {
      return values;
    }

    public static int count(List<String> names) {
      return names.size();
    }
  }

  static final class Templates {
    private static final Templates INSTANCE = new Templates();
    private final Map<String, String> loaded = new HashMap<>();

    static Templates getInstance() {
      return INSTANCE;
    }

    String find(String name) {
      return loaded.computeIfAbsent(name, String::toUpperCase);
    }
  }

  static final class Fonts {
    private static final Fonts SHARED = new Fonts();
    final List<String> used = new ArrayList<>();

    static Fonts shared() {
      return SHARED;
    }
  }

  static final class Postage {
    int stamps;

    static final class Holder {
      static final Postage INSTANCE = new Postage();
    }
  }

  static final class Routes {
    static final Routes ALL = new Routes();
    final List<String> known = new ArrayList<>();
  }
}
