package dev.redflag.benchmarks.predict;

import java.io.IOException;
import java.io.Writer;
import java.util.SplittableRandom;
import org.jspecify.annotations.NullMarked;

/**
 * Writes a trace of any length in STD format. Its threads use their own variables, shared constants
 * and variables under nested locks. It has no race in its own schedule, but hides {@link
 * #HIDDEN_RACES} races at equal distances, the last one at its end.
 */
@NullMarked
public final class SyntheticTrace {
  /** How many races prediction must find. */
  public static final int HIDDEN_RACES = 10;

  private static final int THREADS = 8;
  private static final int LOCKS = 64;
  private static final int PER_GROUP = 256;
  private static final int FIRST_OWN = LOCKS * PER_GROUP;
  private static final int FIRST_CONSTANT = FIRST_OWN + (THREADS * PER_GROUP);
  private static final int FIRST_RACY = FIRST_CONSTANT + PER_GROUP;

  private final Writer out;
  private final SplittableRandom random = new SplittableRandom(1);
  private final StringBuilder line = new StringBuilder();
  private long written;

  private SyntheticTrace(Writer out) {
    this.out = out;
  }

  /** Writes at least the given number of events, and returns how many it wrote. */
  public static long write(long events, Writer out) throws IOException {
    SyntheticTrace trace = new SyntheticTrace(out);
    trace.start();
    for (int race = 1; race <= HIDDEN_RACES; race++) {
      while (trace.written < events * race / HIDDEN_RACES) {
        trace.work(trace.random.nextInt(THREADS));
      }
      trace.hideRace(race);
    }
    return trace.written;
  }

  private void start() throws IOException {
    for (int i = 0; i < PER_GROUP; i++) {
      event(0, "w(V", FIRST_CONSTANT + i, 1);
    }
    for (int thread = 1; thread < THREADS; thread++) {
      event(0, "fork(T", thread, 2);
    }
  }

  private void work(int thread) throws IOException {
    int own = FIRST_OWN + (thread * PER_GROUP) + random.nextInt(PER_GROUP);
    event(thread, "r(V", FIRST_CONSTANT + random.nextInt(PER_GROUP), 3);
    event(thread, "r(V", own, 4);
    event(thread, "w(V", own, 5);
    int outer = random.nextInt(LOCKS);
    enter(thread, outer, 10);
    if (outer + 1 < LOCKS && random.nextInt(8) == 0) {
      enter(thread, outer + 1, 20);
      event(thread, "rel(L", outer + 1, 23);
    }
    event(thread, "rel(L", outer, 13);
  }

  private void enter(int thread, int lock, int site) throws IOException {
    int guarded = (lock * PER_GROUP) + random.nextInt(PER_GROUP);
    event(thread, "acq(L", lock, site);
    event(thread, "r(V", guarded, site + 1);
    event(thread, "w(V", guarded, site + 2);
  }

  /** Two writes that only an empty critical section orders. */
  private void hideRace(int race) throws IOException {
    int first = race % THREADS;
    int second = (race + 1) % THREADS;
    int site = 100 * race;
    event(first, "w(V", FIRST_RACY + race, site);
    for (int thread : new int[] {first, second}) {
      event(thread, "acq(L", LOCKS, site + 1);
      event(thread, "rel(L", LOCKS, site + 2);
    }
    event(second, "w(V", FIRST_RACY + race, site + 3);
  }

  private void event(int thread, String operation, int operand, int site) throws IOException {
    line.setLength(0);
    line.append('T').append(thread).append('|').append(operation).append(operand);
    out.append(line.append(")|").append(site).append('\n'));
    written++;
  }
}
