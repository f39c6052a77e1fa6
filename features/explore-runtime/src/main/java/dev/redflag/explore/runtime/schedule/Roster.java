package dev.redflag.explore.runtime.schedule;

import dev.redflag.explore.runtime.model.Dice;
import dev.redflag.explore.runtime.model.Point;
import dev.redflag.explore.runtime.model.ProgramThread;
import dev.redflag.explore.runtime.model.ProgramThread.Status;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The threads of one schedule, and their names. Guarded by the scheduler's lock. */
public final class Roster {
  /** The id of the thread that runs {@code main} or the test. */
  public static final String ROOT = "main";

  /** The start of the id of a thread that an earlier schedule of a test has left behind. */
  public static final String OLDER = "older.";

  private static final String SET_UP = "setup.";

  private static int setUpThreads;
  private static int olderThreads;

  /** Every thread of the schedule. The root is first, and then the oldest. */
  final List<ProgramThread> all = new ArrayList<>();

  /** The threads that have not ended, in the same order. */
  final List<ProgramThread> living = new ArrayList<>();

  private final long seed;
  private int orphans;

  Roster(long seed) {
    this.seed = seed;
  }

  /** Adds a thread that runs its first step in this schedule. */
  void addNew(@Nullable ProgramThread parent, ProgramThread thread) {
    String id = ROOT;
    if (!all.isEmpty()) {
      id = parent == null ? "outside." + ++orphans : parent.id + '.' + ++parent.children;
    }
    thread.older = false;
    thread.point = Point.NONE;
    thread.call = Point.NONE;
    thread.target = null;
    add(thread, id);
  }

  /** Adds a thread that an earlier schedule or a set-up has left behind. */
  void addOlder(ProgramThread thread, boolean ofSetUp) {
    String id = thread.id;
    if (!thread.older) {
      id = ofSetUp ? SET_UP + ++setUpThreads : OLDER + ++olderThreads;
    }
    thread.older = true;
    add(thread, id);
  }

  private void add(ProgramThread thread, String id) {
    thread.id = id;
    thread.index = all.size();
    thread.children = 0;
    thread.steps = 0;
    thread.lastStep = 0;
    thread.iterations = 0;
    thread.repetitions.clear();
    thread.seed = Dice.mix(seed + id.hashCode());
    thread.random = thread.seed;
    thread.hashedObjects = null;
    LocalRandom.seed(thread);
    thread.controlled = true;
    all.add(thread);
    living.add(thread);
  }

  Map<String, Thread> byId() {
    Map<String, Thread> threads = new LinkedHashMap<>();
    for (ProgramThread thread : all) {
      threads.put(thread.id, thread.thread);
    }
    return threads;
  }

  /** Returns the ids of the threads that this schedule has started, and that have not ended. */
  Set<String> survivors() {
    Set<String> ids = new HashSet<>();
    for (ProgramThread thread : living) {
      if (!thread.older && thread.status != Status.ENDED) {
        ids.add(thread.id);
      }
    }
    return ids;
  }
}
