package dev.redflag.detectors.basicvc;

import dev.redflag.detectors.state.AccessHistory;
import dev.redflag.runtime.detector.HappensBeforeDetector;
import dev.redflag.runtime.thread.ThreadState;

/**
 * BasicVC (FastTrack, section 4): a read and a write vector clock a location, and at least one
 * comparison of vector clocks at every access. Precise.
 */
public final class BasicVcDetector extends HappensBeforeDetector {
  @Override
  public String name() {
    return "basicvc";
  }

  @Override
  public boolean read(ThreadState t, Object base, long slot, Object side, int site) {
    return !t.holdsBack(base, slot, side, site) && AccessHistory.access(t, base, slot, site, false);
  }

  @Override
  public boolean checkRead(ThreadState t, Object base, long slot, Object side, int site) {
    return AccessHistory.of(base, slot).checkRead(t);
  }

  @Override
  public boolean write(ThreadState t, Object base, long slot, Object side, int site) {
    return AccessHistory.access(t, base, slot, site, true);
  }
}
