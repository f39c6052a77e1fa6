package dev.redflag.detectors.djit;

import dev.redflag.detectors.state.AccessHistory;
import dev.redflag.detectors.state.SameEpochRules;
import dev.redflag.runtime.detector.HappensBeforeDetector;
import dev.redflag.runtime.thread.ThreadState;

/**
 * DJIT+ (Pozniansky and Schuster, section 3; FastTrack's figure 3, right column): a read and a
 * write vector clock a location, of which only the first read and the first write in each epoch of
 * a thread are checked. Precise.
 */
public final class DjitDetector extends HappensBeforeDetector implements SameEpochRules {
  @Override
  public String name() {
    return "djit";
  }

  @Override
  public boolean ignoresRepeatedRanges() {
    return true;
  }

  @Override
  public boolean read(ThreadState t, Object base, long slot, Object side, int site) {
    if (t.holdsBack(base, slot, side, site)) {
      return false;
    }
    AccessHistory x = AccessHistory.of(base, slot);
    // [DJIT+ READ SAME EPOCH], else [DJIT+ READ]
    return !x.covers(t, false) && AccessHistory.access(t, base, slot, site, false);
  }

  @Override
  public boolean checkRead(ThreadState t, Object base, long slot, Object side, int site) {
    return AccessHistory.of(base, slot).checkRead(t);
  }

  @Override
  public boolean write(ThreadState t, Object base, long slot, Object side, int site) {
    AccessHistory x = AccessHistory.of(base, slot);
    // [DJIT+ WRITE SAME EPOCH], else [DJIT+ WRITE]
    return !x.covers(t, true) && AccessHistory.access(t, base, slot, site, true);
  }
}
