package dev.redflag.runtime.race;

import dev.redflag.runtime.clock.Epoch;
import dev.redflag.runtime.site.FieldContent;
import dev.redflag.runtime.site.Site;
import dev.redflag.runtime.site.Sites;
import dev.redflag.runtime.thread.PriorAccess;
import dev.redflag.runtime.thread.ThreadState;
import org.jspecify.annotations.NullMarked;

/**
 * Decides whether two unordered accesses to a final field are a race. They are not if the reader
 * obtained the object after its constructor had ended, however it was published (JLS 17.5).
 */
@NullMarked
final class FinalFieldRaces {
  private FinalFieldRaces() {}

  /** Notes a race on another variable, through which the thread may have obtained an object. */
  static void onOtherRace(ThreadState t) {
    if (t.prior.write && !isInConstructor(Epoch.site(t.prior.word))) {
      t.prior.lastRacyWrite = t.prior.word;
    }
  }

  /**
   * Returns true if the read came before the constructor's write, or if the reader has synchronized
   * with the constructor between its start and that write. It may add a doubt to the race.
   */
  static boolean isRace(ThreadState t, Object target, String declaring, int site, boolean write) {
    PriorAccess prior = t.prior;
    if (!isInConstructor(write ? site : Epoch.site(prior.word))) {
      return false;
    } else if (write) {
      return true;
    }
    Class<?> type = target.getClass();
    while (!type.getName().equals(declaring)) {
      type = type.getSuperclass();
    }
    long start = FieldContent.constructionEpoch(type, target);
    if (Epoch.thread(prior.lastRacyWrite) == Epoch.thread(prior.word)
        && Epoch.clock(prior.lastRacyWrite) >= Epoch.clock(prior.word)) {
      prior.doubt =
          "The reader may have obtained the object through another race after its constructor had"
              + " ended, and would then see the value of the final field.";
    }
    return start != Epoch.NONE && t.knows(start);
  }

  private static boolean isInConstructor(int number) {
    Site site = Sites.site(number);
    return site != null && site.method().equals("<init>");
  }
}
