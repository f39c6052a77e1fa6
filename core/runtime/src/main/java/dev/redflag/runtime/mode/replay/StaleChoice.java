package dev.redflag.runtime.mode.replay;

/**
 * The decision that a read returns an older value. It names no line and no step, so it stays valid
 * while a schedule shrinks, and after lines have moved.
 *
 * @param thread the id of the reading thread
 * @param site the variable or the called method, a semicolon, and the method that reads
 * @param occurrence counts, from 1, the thread's reads at that site that could be stale
 * @param age counts, from 1, the older values that the read may return, the newest first
 * @param lasts whether the thread keeps reading that value until it synchronizes
 */
public record StaleChoice(String thread, String site, int occurrence, int age, boolean lasts) {
  /** Returns another decision for this read. */
  public StaleChoice with(int otherAge, boolean otherLasts) {
    return new StaleChoice(thread, site, occurrence, otherAge, otherLasts);
  }

  /** Returns this decision for a schedule in which the read of another one does not occur. */
  public StaleChoice without(StaleChoice other) {
    boolean moves =
        thread.equals(other.thread) && site.equals(other.site) && occurrence > other.occurrence;
    return moves ? new StaleChoice(thread, site, occurrence - 1, age, lasts) : this;
  }
}
