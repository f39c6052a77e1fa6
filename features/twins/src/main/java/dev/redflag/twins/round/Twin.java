package dev.redflag.twins.round;

import dev.redflag.runtime.thread.TestCase;
import dev.redflag.twins.shared.ThreadMocks;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** One of the two executions of a test. */
public final class Twin {
  /** The code of one twin: its set-up, the test method and its tear-down. */
  public interface Script {
    void run() throws Throwable;
  }

  /** The thread that runs a script. */
  static final class Runner extends Thread {
    Runner(Runnable work, String name) {
      super(work, name);
      setDaemon(true); // A twin that stays blocked must not keep the JVM alive.
    }
  }

  final int index;
  final TestCase part;
  final Thread thread;

  // Each of these is also complete once the twin has ended, and each is a happens-before edge.
  final CompletableFuture<Boolean> setUpDone = new CompletableFuture<>();
  final CompletableFuture<Boolean> bodyDone = new CompletableFuture<>();
  final CompletableFuture<Boolean> ended = new CompletableFuture<>();

  /** Like {@link #bodyDone}, but never opened early. */
  final CountDownLatch leftBody = new CountDownLatch(1);

  /**
   * The thread that runs the twin's code now. A timeout of JUnit 4 runs the test method in its own.
   */
  volatile Thread worker;

  /** What the twin waits for, if it waits for the other one. */
  volatile @Nullable CompletableFuture<Boolean> gate;

  volatile Stage stage = Stage.SET_UP;

  volatile boolean isSetUp;
  volatile @Nullable Throwable failure;

  /**
   * The epoch in which the twin started its set-up, its test method or its tear-down; 0 between
   * them.
   */
  volatile long stepStart;

  /** A failure of the test method that the adapter reports itself, instead of throwing it. */
  volatile @Nullable Throwable caughtFailure;

  /** What the test method has thrown, which the test may expect. */
  volatile @Nullable Throwable thrown;

  /** The static mocks that the twin had open after its set-up, and at its end. */
  volatile ThreadMocks mocksOfSetUp = ThreadMocks.NONE;

  volatile ThreadMocks mocksAtEnd = ThreadMocks.NONE;

  /** How far a twin has come. Reading it adds no happens-before edge. */
  enum Stage {
    SET_UP,
    BODY,
    TEAR_DOWN,
    ENDED
  }

  Twin(int index, TestCase test, Consumer<Twin> work) {
    this.index = index;
    this.part = new TestCase(test);
    this.thread = new Runner(() -> work.accept(this), "twin " + (index + 1));
    this.worker = thread;
  }

  /** Waits for the other twin. An interrupt stays pending, because it is meant for the test. */
  void await(CompletableFuture<Boolean> event) {
    gate = event;
    try {
      event.join();
    } finally {
      gate = null;
    }
  }

  /**
   * Returns true if the twin will run no code of the test until the other one acts. The hooks are
   * off.
   */
  boolean isParked() {
    CompletableFuture<Boolean> awaited = gate;
    return stage == Stage.ENDED || (awaited != null && !awaited.isDone());
  }

  /** Lets the other twin go on without this one. */
  void openGates() {
    setUpDone.complete(true);
    bodyDone.complete(true);
    leftBody.countDown();
    ended.complete(true);
  }
}
