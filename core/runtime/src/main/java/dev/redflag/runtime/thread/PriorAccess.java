package dev.redflag.runtime.thread;

/**
 * The earlier access of a race, as the detector found it in the shadow. One a thread, reused: read
 * it before the thread's next access.
 */
public final class PriorAccess {
  /** The earlier access as a word (epoch and site), see {@code Epoch}. */
  public long word;

  /** The last write outside a constructor that this thread has raced with; kept between races. */
  public long lastRacyWrite;

  /** Whether the earlier access was a write. */
  public boolean write;

  /** Whether happens-before proves the race; else it is suspected (a lockset violation). */
  public boolean proved = true;

  /** How far this falls behind the detector's most accurate findings, zero; for ranking. */
  public int level;

  /** That level in words, for reports; null where the detector has one level only. */
  public String accuracy;

  /** Why the model that found this race is approximate here; null if it is exact. */
  public String doubt;

  /** For a race that only locks ordered: its witness, empty if there is none. Otherwise null. */
  public String[] witness;

  /** Notes the earlier access of a proved race; always true, for the caller's convenience. */
  public boolean set(long priorWord, boolean isWrite) {
    word = priorWord;
    write = isWrite;
    doubt = null;
    witness = null;
    proved = true;
    level = 0;
    accuracy = null;
    return true;
  }

  /** Notes the earlier access of a suspected race; always true. */
  public boolean suspect(long priorWord, boolean isWrite, int atLevel, String inWords) {
    word = priorWord;
    write = isWrite;
    doubt = null;
    witness = null;
    proved = false;
    level = atLevel;
    accuracy = inWords;
    return true;
  }

  /** Notes the earlier access of a race that only locks ordered; always true. */
  public boolean predict(long priorWord, boolean isWrite, String[] schedule) {
    suspect(priorWord, isWrite, schedule.length > 0 ? 1 : 2, null);
    witness = schedule;
    return true;
  }
}
