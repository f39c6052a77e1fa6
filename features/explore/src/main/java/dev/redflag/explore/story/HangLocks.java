package dev.redflag.explore.story;

import dev.redflag.agent.context.LockFields;
import dev.redflag.agent.context.LockFields.Acquisition;
import dev.redflag.analysis.finding.Frames;
import dev.redflag.explore.runtime.model.LockSites.Held;
import dev.redflag.explore.runtime.schedule.Ending;
import dev.redflag.explore.runtime.schedule.Ending.Stuck;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The locks of a hang: their names, and the lines that have chosen them. */
@SuppressWarnings("ReferenceEquality") // The program's objects must not run their own equals.
final class HangLocks {
  /** Knows no field. It suits a diagnosis that is only compared with others. */
  static final HangLocks UNNAMED = new HangLocks();

  private final IdentityHashMap<Object, String> fields = new IdentityHashMap<>();
  private final List<Object> locks = new ArrayList<>();

  /** By a held lock or a waiting thread, the frame that has chosen the lock. */
  private final IdentityHashMap<Object, String> choices = new IdentityHashMap<>();

  private HangLocks() {}

  /** Reads the code of the threads of a hang, if there is one, from a loader's class files. */
  static HangLocks of(Ending.@Nullable Hang hang, ClassLoader loader) {
    LockFields search = LockFields.of(loader);
    HangLocks found = new HangLocks();
    for (Stuck thread : hang == null ? List.<Stuck>of() : hang.threads()) {
      found.add(thread, search);
    }
    return found;
  }

  private void add(Stuck thread, LockFields search) {
    List<String> stack =
        Diagnosis.framesOf(thread.stack()).stream().dropWhile(Frames::isJdk).toList();
    Object awaited = thread.awaited();
    boolean wantsLock =
        awaited != null
            && (thread.kind() == Stuck.Kind.MONITOR || thread.kind() == Stuck.Kind.PARK)
            && Fixes.takesLock(thread.step());
    List<String> places = new ArrayList<>();
    thread.locks().forEach(held -> places.add(held.point().location));
    if (wantsLock) {
      places.add(thread.step().point().location);
    }
    List<Acquisition> all = places.isEmpty() ? List.of() : search.upTo(stack);
    for (int i = 0; i < thread.locks().size(); i++) {
      Held held = thread.locks().get(i);
      note(held.awaitedAs(), held, acquisitionOf(i, places, all, search));
    }
    if (awaited != null && wantsLock) {
      Acquisition known = acquisitionOf(places.size() - 1, places, all, search);
      List<Acquisition> inTop = all.stream().filter(one -> one.stack().equals(stack)).toList();
      boolean isTop = inTop.size() == 1 && stack.get(0).equals(places.get(places.size() - 1));
      note(awaited, thread, isTop ? inTop.get(0) : known);
    } else if (awaited != null && thread.owner() != null && thread.kind() != Stuck.Kind.RESOURCE) {
      note(awaited, thread, null);
    }
  }

  /**
   * Matches the locks that a thread has taken at one line with that line's acquisitions on its
   * stack, in their order. If their numbers differ, the line alone must name the field.
   */
  private static @Nullable Acquisition acquisitionOf(
      int index, List<String> places, List<Acquisition> all, LockFields search) {
    String place = places.get(index);
    List<Acquisition> there = at(place, all);
    if (there.size() == places.stream().filter(place::equals).count()) {
      return there.get((int) places.subList(0, index).stream().filter(place::equals).count());
    }
    List<Acquisition> alone = at(place, search.upTo(List.of(place)));
    return alone.size() == 1 ? alone.get(0) : null;
  }

  private static List<Acquisition> at(String place, List<Acquisition> all) {
    return all.stream().filter(one -> one.stack().get(0).equals(place)).toList();
  }

  private void note(Object lock, Object user, @Nullable Acquisition acquisition) {
    if (locks.stream().noneMatch(known -> known == lock)) {
      locks.add(lock);
    }
    if (acquisition != null) {
      choices.put(user, acquisition.chosenAt(lock));
    }
    if (acquisition != null && acquisition.field() != null && !(lock instanceof Class)) {
      fields.putIfAbsent(lock, acquisition.field());
    }
  }

  /** Returns the field that holds a lock, without its package. */
  @Nullable String fieldOf(@Nullable Object lock) {
    String field = fields.get(lock);
    return field == null ? null : Story.withoutPackage(field);
  }

  /** Returns the type of a lock and its field. Locks that would read alike get a number. */
  String nameOf(@Nullable Object lock) {
    String name = plainNameOf(lock);
    List<Object> alike = locks.stream().filter(other -> plainNameOf(other).equals(name)).toList();
    for (int i = 0; i < alike.size() && alike.size() > 1; i++) {
      if (alike.get(i) == lock) {
        return name + " #" + (i + 1);
      }
    }
    return name;
  }

  private String plainNameOf(@Nullable Object lock) {
    String field = fieldOf(lock);
    return HangText.typeOf(lock) + (field == null ? "" : " in " + field);
  }

  /** Returns the frame that has chosen a held lock, which is the caller of a helper. */
  String chosenAt(Held held) {
    boolean inLibrary = !held.point().project && held.call().project;
    return inLibrary ? held.call().location : choices.getOrDefault(held, held.point().location);
  }

  /** Returns the frame that has chosen the lock that a thread waits for. */
  String chosenAt(Stuck thread) {
    return choices.getOrDefault(thread, thread.step().point().location);
  }

  /** Returns true if another thread of a hang waits for this lock. */
  static boolean isAwaited(Held held, List<Stuck> threads) {
    return threads.stream()
        .anyMatch(other -> other.owner() != null && other.awaited() == held.awaitedAs());
  }
}
