package dev.redflag.runtime.jdk.objects.calls;

import static dev.redflag.runtime.jdk.objects.locations.StateChecks.OPEN;

import dev.redflag.runtime.jdk.objects.StateKind;
import dev.redflag.runtime.jdk.objects.StateTable;
import dev.redflag.runtime.jdk.objects.effects.ClassEffects;
import dev.redflag.runtime.jdk.objects.effects.StateEffect;
import dev.redflag.runtime.jdk.objects.locations.StateChecks;
import dev.redflag.runtime.memory.Memory;
import dev.redflag.runtime.race.Faults;
import dev.redflag.runtime.thread.ThreadState;
import dev.redflag.runtime.thread.Threads;
import dev.redflag.runtime.thread.WrappedArguments;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Checks calls on synchronized wrappers, and the arguments of synchronized JDK methods.
 *
 * <p>These accesses happen under a lock that the JDK acquires, so they cannot be checked at the
 * call site. The hook at the call site stores the site in the thread. A second hook inside the JDK
 * method retrieves it while the lock is held, and the access is attributed to that site.
 */
@NullMarked
public final class SynchronizedCalls {
  /** Set in the stored site if the caller traverses all elements without the wrapper's lock. */
  private static final int EACH = 1 << 30;

  private SynchronizedCalls() {}

  /** Stores the site of a call whose receiver or argument is a synchronized wrapper. */
  static void before(ThreadState t, Object wrapper, StateEffect effect, int number, int site) {
    boolean isArgument = StateTable.whole(number) != null;
    if (isArgument) {
      t.jdk.wrappedArguments().begin(mutexOf(wrapper, effect), site);
      t.jdk.wrapperSite = 0;
    } else {
      t.jdk.wrapperSite = StateTable.method(number).isOfEach() ? (site | EACH) : site;
    }
  }

  /** Stores the site of a call of a synchronized method that reads its arguments under the lock. */
  static void beforeSynchronizedMethod(Object receiver, int site) {
    ThreadState t = Threads.current();
    if (!t.inRuntime && t.muted == 0) {
      t.jdk.wrappedArguments().begin(receiver, site);
    }
  }

  /** Runs in a synchronized method, and checks its access to an argument at the stored site. */
  public static void insideSynchronizedMethod(Object self, @Nullable Object argument, int number) {
    if (!StateChecks.ON || argument == null) {
      return;
    }
    ThreadState t = Threads.current();
    WrappedArguments wrapped = t.jdk.wrapped;
    if (wrapped == null || t.inRuntime || t.muted != 0) {
      return;
    }
    int site = wrapped.site(self);
    if (site != 0) {
      StateCalls.call(argument, -1, number, site);
    }
  }

  /**
   * Runs in a wrapper that holds its lock and is about to forward a call.
   *
   * @param self the wrapper, or another object with such methods
   * @return the site at which the program called the wrapper or passed it to a method, or 0
   */
  public static int takeSite(@Nullable Object self) {
    if (!StateChecks.ON) {
      return 0;
    }
    ThreadState t = Threads.current();
    if (t.inRuntime || t.muted != 0) {
      return 0;
    }
    int site = t.jdk.wrapperSite;
    if (site == 0) {
      return siteAsArgument(t, self);
    }
    t.jdk.wrapperSite = 0;
    return site & ~EACH;
  }

  /**
   * Runs in a wrapper that is about to return an iterator or a stream. The wrapper holds its lock
   * neither now nor during the traversal. A JDK method that received the wrapper as an argument is
   * assumed to traverse all elements.
   *
   * @param receiver the object to which the wrapper forwards the call
   */
  public static void beforeUnlockedTraversal(@Nullable Object self, Object receiver, int number) {
    if (!StateChecks.ON) {
      return;
    }
    ThreadState t = Threads.current();
    int site = t.jdk.wrapperSite;
    if (t.inRuntime || (site != 0 && t.muted != 0)) {
      return;
    }
    boolean each = site == 0 || (site & EACH) != 0;
    if (site == 0) {
      site = siteAsArgument(t, self);
    }
    if (site == 0) {
      return;
    }
    t.jdk.wrapperSite = 0;
    site &= ~EACH;
    if (!each) {
      StateCalls.call(receiver, -1, number, site);
      return;
    }
    try {
      if (ClassEffects.readOf(receiver).kind() == StateKind.SYNCHRONIZED) {
        t.jdk.wrapperSite = site | EACH; // the inner wrapper runs this hook next
      } else {
        Views.accessTargetElements(t, receiver, false, 0, OPEN, site);
      }
    } catch (Throwable error) {
      Faults.caught(error);
    }
  }

  /** Runs after a call that accesses the state of its arguments, and forgets the stored site. */
  public static void afterCallWithArguments(int site) {
    if (StateChecks.ON && site != 0) {
      ThreadState t = Threads.current();
      WrappedArguments wrapped = t.jdk.wrapped;
      if (wrapped != null && !t.inRuntime) {
        wrapped.end(site);
      }
    }
  }

  /** Returns the site of the innermost call that received the wrapper as an argument, or 0. */
  private static int siteAsArgument(ThreadState t, @Nullable Object self) {
    WrappedArguments wrapped = t.jdk.wrapped;
    if (wrapped == null || self == null) {
      return 0;
    }
    StateEffect effect = ClassEffects.readOf(self);
    return effect.kind() == StateKind.SYNCHRONIZED ? wrapped.site(mutexOf(self, effect)) : 0;
  }

  private static Object mutexOf(Object wrapper, StateEffect effect) {
    return Memory.U.getReference(wrapper, effect.first());
  }
}
