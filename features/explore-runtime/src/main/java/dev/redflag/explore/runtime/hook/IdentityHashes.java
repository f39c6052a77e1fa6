package dev.redflag.explore.runtime.hook;

import dev.redflag.explore.runtime.model.Dice;
import dev.redflag.explore.runtime.model.ProgramThread;
import dev.redflag.explore.runtime.model.ProgramThreads;
import dev.redflag.explore.runtime.schedule.Scheduler;
import dev.redflag.explore.runtime.schedule.Settings;
import dev.redflag.explore.runtime.schedule.Turns;
import dev.redflag.runtime.memory.Memory;
import org.jspecify.annotations.Nullable;

/**
 * Gives objects identity hash codes that a replay reproduces, so that hash tables keep their order.
 * The code is written into the object's header just before the JVM would choose a random one. It
 * depends on the schedule's seed, the thread, and how many objects of the class that thread has
 * hashed. If the header has an unknown layout, the JVM chooses as usual.
 */
public final class IdentityHashes {
  private static final long HASH_MASK = 0x7FFF_FFFFL;
  private static final long LOCK_MASK = 0b111;
  private static final long UNLOCKED = 0b001;
  private static final int COUNTERS = 1 << 8;

  /** The position of the hash code in the header, or -1. */
  private static final int SHIFT = findShift();

  private IdentityHashes() {}

  private static int findShift() {
    Object probe = new Object();
    int hash = System.identityHashCode(probe);
    for (int shift = 0; Memory.U.addressSize() == Long.BYTES && shift <= Integer.SIZE; shift++) {
      if (((Memory.U.getLong(probe, 0L) >>> shift) & HASH_MASK) == hash) {
        Object other = new Object();
        return (tryWrite(other, shift, 42) && System.identityHashCode(other) == 42) ? shift : -1;
      }
    }
    return -1;
  }

  /** Runs before an object's identity hash code may be used. */
  public static void assign(@Nullable Object object) {
    if (object == null || object instanceof String || object instanceof Number || SHIFT < 0) {
      return;
    }
    boolean unhashed = isUnhashed(Memory.U.getLong(object, 0L), SHIFT);
    ProgramThread me = (unhashed || object instanceof Enum) ? ProgramThreads.current() : null;
    Scheduler scheduler = Turns.schedulerOf(me);
    if (me == null || scheduler == null || me.unstarted || me.isInRuntime()) {
      return;
    } else if (unhashed) {
      long key = keyOf(object, me, scheduler.settings());
      tryWrite(object, SHIFT, Math.max(1, Dice.mix(key) & HASH_MASK));
    } else if (object instanceof Enum<?> constant) {
      ConstantHashes.onUse(constant, me, scheduler.settings());
    }
  }

  /** Takes an object's code away, unless the object is locked. */
  static void clear(Object object) {
    long header = Memory.U.getLong(object, 0L);
    if ((header & LOCK_MASK) == UNLOCKED) {
      Memory.U.compareAndSetLong(object, 0L, header, header & ~(HASH_MASK << SHIFT));
    }
  }

  /** The codes of constants do not depend on the thread that happens to hash them first. */
  private static long keyOf(Object object, ProgramThread me, Settings settings) {
    if (object instanceof Class<?> type) {
      return nameOf(type) + saltOf(type, settings) * Dice.GAMMA;
    }
    int name = nameOf(object.getClass());
    if (object instanceof Enum<?> constant) {
      long salt =
          settings.isProgram()
              ? saltOf(constant.getDeclaringClass(), settings)
              : ConstantHashes.saltOf(constant, me, settings);
      return 31L * name + constant.name().hashCode() + salt * Dice.GAMMA;
    }
    int[] counts = me.hashedObjects == null ? new int[COUNTERS] : me.hashedObjects;
    me.hashedObjects = counts;
    return me.seed + Dice.mix(name) + ++counts[name & (COUNTERS - 1)] * Dice.GAMMA;
  }

  /** The constants of the JDK outlive a schedule, so their codes depend on their names alone. */
  private static long saltOf(Class<?> type, Settings settings) {
    return (settings.isProgram() && !type.getModule().isNamed())
        ? Settings.constantSalt(settings.startNanos())
        : 0;
  }

  private static int nameOf(Class<?> type) {
    return (type.isHidden() ? type.getNestHost() : type).getName().hashCode();
  }

  private static boolean isUnhashed(long header, int shift) {
    return (header & LOCK_MASK) == UNLOCKED && ((header >>> shift) & HASH_MASK) == 0;
  }

  private static boolean tryWrite(Object object, int shift, long hash) {
    long header = Memory.U.getLong(object, 0L);
    return isUnhashed(header, shift)
        && Memory.U.compareAndSetLong(object, 0L, header, header | (hash << shift));
  }
}
