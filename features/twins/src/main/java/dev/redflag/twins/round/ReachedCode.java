package dev.redflag.twins.round;

import java.util.HashMap;
import java.util.Map;

/**
 * The methods of main code that each twin has entered during its test method. Safe for use by
 * several threads.
 */
final class ReachedCode {
  /** The bits of both twins. */
  static final int BOTH = 0b11;

  /** After so many calls for one twin, a method is too hot to wait for the other's call. */
  private static final int MAX_CALLS = 10_000;

  private static final class Visits {
    int twins;
    int calls;
  }

  private final Map<Integer, Visits> bySite = new HashMap<>();

  /**
   * Notes a call for the twins in a bit set. Returns true if the site need not be reported again.
   */
  synchronized boolean add(int site, int twins) {
    Visits visits = bySite.computeIfAbsent(site, key -> new Visits());
    visits.twins |= twins;
    return visits.twins == BOTH || ++visits.calls >= MAX_CALLS;
  }

  /**
   * Returns true if a twin whose test method has thrown ended before the code under test.
   *
   * @param byAssertion whether an assertion ended it; those usually follow the code under test
   */
  synchronized boolean endedEarly(int twin, boolean byAssertion) {
    int entered = 0;
    int missed = 0;
    for (Visits visits : bySite.values()) {
      if ((visits.twins & (1 << twin)) != 0) {
        entered++;
      } else if (visits.twins != 0) {
        missed++;
      }
    }
    return entered == 0 || missed > (byAssertion ? entered : 0);
  }
}
