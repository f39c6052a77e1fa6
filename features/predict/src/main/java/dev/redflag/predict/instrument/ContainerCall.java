package dev.redflag.predict.instrument;

import dev.redflag.runtime.site.Site;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * A call in the program that may check or update a thread-safe container, or an access of a
 * volatile field.
 *
 * @param keyed whether the call concerns one key or element
 * @param isCheck whether another call depends on its result
 * @param guards the checks that this call depends on
 */
@NullMarked
public record ContainerCall(
    Site site, boolean keyed, ContainerMethods.Effect effect, boolean isCheck, List<Guard> guards) {
  /**
   * A check in the same method whose result decides whether, or with which value, a call is made.
   *
   * @param check the number of the checking call
   * @param releasesLock whether the method releases a lock between the two calls
   * @param fillsCache whether all that depends on the check is storing a computed value
   * @param waits whether the check is the condition of a loop. The update that the loop waits for
   *     is then no conflict, but the same act by another thread is.
   */
  public record Guard(
      int check,
      ContainerMethods.Rule rule,
      boolean releasesLock,
      boolean fillsCache,
      boolean waits) {}
}
