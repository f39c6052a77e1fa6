package programs;

import dev.redflag.invisible.Turn;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;

/** One thread fills a new array and a new list, and another reads them without an edge. */
public final class YoungPublication {
  /** The ways to pass the objects. Each is a class, so that only the chosen one is loaded. */
  interface Channel {
    void put(Object[] objects);

    Object[] take();
  }

  static final class Plain implements Channel {
    Object[] value;

    @Override
    public void put(Object[] objects) {
      value = objects;
    }

    @Override
    public Object[] take() {
      return value;
    }
  }

  static final class Volatile implements Channel {
    volatile Object[] value;

    @Override
    public void put(Object[] objects) {
      value = objects;
    }

    @Override
    public Object[] take() {
      return value;
    }
  }

  static final class Opaque implements Channel {
    final AtomicReference<Object[]> value = new AtomicReference<>();

    @Override
    public void put(Object[] objects) {
      value.setOpaque(objects);
    }

    @Override
    public Object[] take() {
      return value.getOpaque();
    }
  }

  private YoungPublication() {}

  /** The arguments are the channel, and whether the objects are filled "before" or "after". */
  public static void main(String[] args) throws Exception {
    Turn.init();
    Channel channel =
        Class.forName(YoungPublication.class.getName() + "$" + args[0])
            .asSubclass(Channel.class)
            .getDeclaredConstructor()
            .newInstance();
    Thread reader =
        new Thread(
            () -> {
              Turn.await(1);
              Object[] objects = channel.take();
              System.out.println(((int[]) objects[0])[0] + ((List<?>) objects[1]).size());
            });
    reader.start();
    int[] array = new int[1];
    List<String> list = new ArrayList<>();
    Object[] objects = {array, list};
    if (args[1].equals("after")) {
      channel.put(objects);
    }
    array[0] = 1;
    list.add("one");
    if (args[1].equals("before")) {
      channel.put(objects);
    }
    Turn.give(1);
    reader.join();
  }
}
