package dev.redflag.runtime.shadow;

import dev.redflag.runtime.memory.Memory;
import java.lang.ref.PhantomReference;
import java.lang.ref.Reference;
import jdk.internal.misc.VM;
import jdk.internal.vm.annotation.ForceInline;

/**
 * An entry of an {@link IdentityTable}: metadata of one object, which it does not keep alive.
 *
 * <p>Two objects are compared with {@code refersTo}, which does not revive the referent.
 *
 * <p>A weak reference would be cleared before the referent's finalizer runs, or that of an object
 * that leads to it, and what the finalizer locks would have lost its clock. A phantom one is
 * cleared when no code can come to the referent any more.
 */
public abstract class IdentityEntry extends PhantomReference<Object> {
  private static final long REFERENT = Memory.offset(Reference.class, "referent");

  private static final boolean LOADS_REFERENT = !clearsReferencesConcurrently();

  /** The referent's identity hash, which outlives it. */
  final int hash;

  /** Makes the entry of an object; of none, where {@code referent} is null. */
  protected IdentityEntry(Object referent, int hash) {
    super(referent, null); // no queue: the tables look for themselves
    this.hash = hash;
  }

  /** Returns the identity hash of the referent, or 0 if the entry is in no hash table. */
  public final int hash() {
    return hash;
  }

  /**
   * The referent, for reports and names; null where it is gone. The VM gives this load the strength
   * of the reference that it is made in.
   */
  @Override
  public final Object get() {
    return Memory.U.getReference(this, REFERENT);
  }

  /**
   * Returns true if this is the entry of an object. Hooks use it instead of {@code refersTo}, which
   * is a native call until the optimizing compiler has compiled the caller. The load keeps the
   * referent alive for a concurrent collection that is under way, so sweeping must not use it.
   */
  @ForceInline
  public final boolean isFor(Object object) {
    return LOADS_REFERENT ? Memory.U.getReference(this, REFERENT) == object : refersTo(object);
  }

  /**
   * ZGC and Shenandoah clear references while the program runs. A compiled load of a dead referent
   * is not safe then. Neither collector is ever chosen without its flag.
   */
  private static boolean clearsReferencesConcurrently() {
    String[] arguments = VM.getRuntimeArguments();
    for (int i = 0; arguments != null && i < arguments.length; i++) {
      if (arguments[i].endsWith("+UseZGC") || arguments[i].endsWith("+UseShenandoahGC")) {
        return true;
      }
    }
    return false;
  }

  /** Bytes that the entry takes, as far as they are counted; who has more is swept sooner. */
  public long weight() {
    return 0;
  }

  /** Called where memory is short: gives up what it holds, if that can be done without. */
  protected boolean giveUp() {
    return false;
  }

  /** Called once when the referent is gone: gives back what the entry holds. */
  protected void dispose() {}
}
