package dev.redflag.runtime.mode.fast;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MutableCallSite;
import java.util.Arrays;
import jdk.internal.vm.annotation.ForceInline;
import org.jspecify.annotations.NullMarked;

/**
 * A revocable constant for a group of retired sites. While the gate is closed, compiled code
 * contains nothing of their checks. While it is open, each of them costs a load and a branch, and
 * can be re-armed.
 *
 * <p>HotSpot folds the target of a constant call site, and deoptimizes the dependent code when the
 * target changes. The target is only compared and never invoked.
 */
@NullMarked
public final class Gate extends MutableCallSite {
  private static final MethodHandle CLOSED = MethodHandles.identity(Object.class);
  private static final MethodHandle OPEN = new MutableCallSite(CLOSED.type()).getTarget();

  /** This gate's bit in a set of gates. */
  final long bit;

  /** The retired sites that have used credit since they were last re-armed. Guarded by this. */
  private int[] spent = new int[16];

  private int spentCount;

  Gate(int index) {
    super(CLOSED);
    bit = 1L << index;
  }

  /** Returns whether the gate's retired sites are skipped in all threads. */
  @ForceInline
  @SuppressWarnings("ReferenceEquality")
  public boolean isClosed() {
    return getTarget() == CLOSED;
  }

  /** Opens or closes the gate. This invalidates the compiled code that contains its sites. */
  public void setOpen(boolean open) {
    if (open == isClosed()) {
      setTarget(open ? OPEN : CLOSED);
    }
  }

  synchronized void noteSpent(int site) {
    if (spentCount == spent.length) {
      spent = Arrays.copyOf(spent, spentCount * 2);
    }
    spent[spentCount++] = site;
  }

  /**
   * Gives all threads new credit at this gate's retired sites.
   *
   * @return the number of checks that the old credit was spent on
   */
  public synchronized long renewCredit() {
    long checks = 0;
    for (int i = 0; i < spentCount; i++) {
      checks += Retirement.renewCredit(spent[i]);
    }
    spentCount = 0;
    return checks;
  }
}
