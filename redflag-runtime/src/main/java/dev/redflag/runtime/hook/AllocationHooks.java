package dev.redflag.runtime.hook;

import dev.redflag.runtime.jdk.objects.locations.StateOwners;
import dev.redflag.runtime.race.Faults;
import dev.redflag.runtime.thread.Threads;
import dev.redflag.runtime.thread.YoungObjects;
import java.lang.reflect.Array;
import jdk.internal.vm.annotation.DontInline;
import jdk.internal.vm.annotation.ForceInline;
import org.jspecify.annotations.NullMarked;

/** The hook after the allocation of an array or a non-thread-safe JDK object. */
@NullMarked
public final class AllocationHooks {
  private AllocationHooks() {}

  /** Notes a {@linkplain YoungObjects young object}, if the detector can skip its accesses. */
  @ForceInline
  public static void allocated(Object object) {
    if (AccessChecks.EPOCHS) {
      add(object);
    }
  }

  @DontInline
  private static void add(Object object) {
    try {
      if (object.getClass().isArray()) {
        YoungObjects.add(Threads.current(), object, Array.getLength(object));
      } else {
        YoungObjects.add(Threads.current(), StateOwners.of(object), 0);
      }
    } catch (Throwable error) {
      Faults.caught("allocation", error);
    }
  }
}
