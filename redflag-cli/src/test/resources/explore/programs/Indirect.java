import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.nio.ByteBuffer;
import java.nio.channels.Pipe;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;

/** Bugs whose window is reached through a method handle, a mapping function or a pipe. */
public class Indirect {
  static final AtomicInteger COUNT = new AtomicInteger();

  public static void main(String[] args) throws Exception {
    switch (args[0]) {
      case "handle" -> handle();
      case "compute" -> compute();
      default -> pipe(args.length > 1);
    }
  }

  static void handle() throws Exception {
    MethodHandle get = bind("get", MethodType.methodType(int.class));
    MethodHandle set = bind("set", MethodType.methodType(void.class, int.class));
    Callable<Object> add =
        () -> {
          try {
            return set.invoke((int) get.invoke() + 1);
          } catch (Throwable e) {
            throw new IllegalStateException(e);
          }
        };
    twice(add);
  }

  static MethodHandle bind(String name, MethodType type) throws Exception {
    return MethodHandles.lookup().bind(COUNT, name, type);
  }

  /** Each thread has its own key, so the map's lock does not protect the counter. */
  static void compute() throws Exception {
    ConcurrentHashMap<Integer, Integer> ids = new ConcurrentHashMap<>();
    AtomicInteger keys = new AtomicInteger();
    twice(
        () ->
            ids.computeIfAbsent(
                keys.getAndIncrement(),
                key -> {
                  int id = COUNT.get() + 1;
                  COUNT.set(id);
                  return id;
                }));
  }

  static void twice(Callable<Object> add) throws Exception {
    FutureTask<Object> other = new FutureTask<>(add);
    new Thread(other, "other").start();
    add.call();
    other.get();
    if (COUNT.get() != 2) throw new AssertionError("lost update");
  }

  static void pipe(boolean fixed) throws Exception {
    Pipe pipe = Pipe.open();
    try (var in = pipe.source();
        var out = pipe.sink()) {
      FutureTask<Object> writer =
          new FutureTask<>(
              () -> {
                if (fixed) COUNT.set(1);
                out.write(ByteBuffer.allocate(1));
                COUNT.set(1);
                return null;
              });
      new Thread(writer, "writer").start();
      in.read(ByteBuffer.allocate(1));
      int seen = COUNT.get();
      writer.get();
      if (seen == 0) throw new AssertionError("announced too early");
    }
  }
}
