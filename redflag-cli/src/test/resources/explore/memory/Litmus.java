import dev.redflag.junit.Explore;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Writes the outcomes of each shape and access mode to a file. */
@Explore(schedules = 100, weakMemory = true)
class Litmus {
  static final Set<String> OUTCOMES = new TreeSet<>();
  static final VarHandle CELL = MethodHandles.arrayElementVarHandle(Object[].class);

  enum Mode {
    FIELD,
    PLAIN,
    OPAQUE,
    RELEASE_ACQUIRE,
    LAZY_SET,
    HALF_FENCES,
    FULL_FENCES,
    VOLATILE
  }

  static class Cell {
    final Object[] slot = new Object[1];
    final AtomicReference<Object> atomic = new AtomicReference<>();
    Object field;

    void set(Mode mode, Object value) {
      if (mode == Mode.HALF_FENCES) VarHandle.releaseFence();
      switch (mode) {
        case FIELD -> field = value;
        case PLAIN -> CELL.set(slot, 0, value);
        case OPAQUE, HALF_FENCES -> CELL.setOpaque(slot, 0, value);
        case RELEASE_ACQUIRE -> CELL.setRelease(slot, 0, value);
        case LAZY_SET -> atomic.lazySet(value);
        case VOLATILE -> CELL.setVolatile(slot, 0, value);
        case FULL_FENCES -> {
          VarHandle.fullFence();
          atomic.setOpaque(value);
          VarHandle.fullFence();
        }
      }
    }

    Object get(Mode mode) {
      Object value =
          switch (mode) {
            case FIELD -> field;
            case PLAIN -> CELL.get(slot, 0);
            case OPAQUE, HALF_FENCES -> CELL.getOpaque(slot, 0);
            case RELEASE_ACQUIRE -> CELL.getAcquire(slot, 0);
            case LAZY_SET -> atomic.get();
            case VOLATILE -> CELL.getVolatile(slot, 0);
            case FULL_FENCES -> atomic.getOpaque();
          };
      if (mode == Mode.HALF_FENCES) VarHandle.acquireFence();
      if (mode == Mode.FULL_FENCES) VarHandle.fullFence();
      return value;
    }

    /** Gives the writer time, so that most schedules reach the read after this one. */
    String await(Mode mode) {
      String last = "0";
      for (int i = 0; i < 6; i++) {
        Thread.yield();
        last = last.equals("1") ? last : bit(mode);
      }
      return last;
    }

    String bit(Mode mode) {
      return get(mode) == null ? "0" : "1";
    }
  }

  static class Holder {
    final int[] frozen = {1};
    int open = 1;
  }

  final Cell x = new Cell();
  final Cell y = new Cell();
  String first = "";
  String second = "";

  void run(String shape, Mode mode, Runnable... actors) throws Exception {
    Thread[] threads = new Thread[actors.length];
    for (int i = 0; i < actors.length; i++) {
      threads[i] = new Thread(actors[i]);
      threads[i].start();
    }
    for (Thread thread : threads) thread.join();
    if (OUTCOMES.add(shape + " " + mode + " " + first + second)) {
      Files.write(Path.of("outcomes-" + ProcessHandle.current().pid()), OUTCOMES);
    }
  }

  @ParameterizedTest
  @EnumSource
  void storeBuffering(Mode m) throws Exception {
    run(
        "store-buffering",
        m,
        () -> {
          x.set(m, "");
          first = y.bit(m);
        },
        () -> {
          y.set(m, "");
          second = x.bit(m);
        });
  }

  @ParameterizedTest
  @EnumSource
  void messagePassing(Mode m) throws Exception {
    run(
        "message-passing",
        m,
        () -> first = y.await(m) + x.bit(m),
        () -> {
          x.set(m, "");
          y.set(m, "");
        });
  }

  @ParameterizedTest
  @EnumSource
  void coherence(Mode m) throws Exception {
    run("coherence", m, () -> first = x.bit(m) + x.bit(m), () -> x.set(m, ""));
  }

  @ParameterizedTest
  @EnumSource
  void independentReads(Mode m) throws Exception {
    run(
        "independent-reads",
        m,
        () -> x.set(m, ""),
        () -> y.set(m, ""),
        () -> first = x.await(m) + y.bit(m),
        () -> second = y.await(m) + x.bit(m));
  }

  @ParameterizedTest
  @EnumSource
  void finalFields(Mode m) throws Exception {
    run(
        "final-fields",
        m,
        () -> x.set(m, new Holder()),
        () -> first = x.get(m) instanceof Holder seen ? "" + seen.frozen[0] + seen.open : "none");
  }
}

/** Only the second test asks for stale reads. */
class Annotated {
  @Explore(schedules = 100)
  void ordered() throws Exception {
    FreedUnderReader.main(new String[0]);
  }

  @Explore(weakMemory = true)
  void weak() throws Exception {
    FreedUnderReader.main(new String[0]);
  }
}
