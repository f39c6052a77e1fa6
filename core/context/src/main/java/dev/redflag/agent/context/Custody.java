package dev.redflag.agent.context;

import dev.redflag.agent.context.HolderSearch.Holder;
import dev.redflag.runtime.race.RaceRecord;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Type;

/**
 * The objects of libraries that lie between a racing location and the project's code, on one route
 * of an {@link ObjectTrace}. Only these objects can promise that the location is safe to share. A
 * library that merely works on an object promises nothing about it.
 *
 * @param keepers the objects so far, innermost first
 */
record Custody(List<Keeper> keepers, Stage stage) {
  static final Custody NONE = new Custody(List.of(), Stage.IN_LIBRARY);

  /** How far the route has come. */
  enum Stage {
    IN_LIBRARY,
    /** The route has passed a library's code that cannot be read, which may hide more keepers. */
    OBSCURED,
    /** The route has reached the project's code, at the outermost keeper. */
    HANDED_OVER,
    /** The route has gone on through a field, to objects that the library was not given. */
    CLOSED
  }

  /**
   * One object.
   *
   * @param classes the classes that it is known to be an instance of
   * @param wrapped the type of the field on the route, if that holds an argument of the constructor
   * @param isAtHand whether the route follows this object, and not a container of it
   * @param isOpaque whether the field on the route has the type {@code Object}
   */
  record Keeper(List<String> classes, @Nullable Type wrapped, boolean isAtHand, boolean isOpaque) {
    Keeper(List<String> classes, @Nullable Type wrapped, boolean isAtHand) {
      this(classes, wrapped, isAtHand, false);
    }
  }

  /** Returns the custody at the access. An object keeps its own fields. */
  static Custody of(RaceRecord race) {
    String variable = race.variable();
    return race.kind() == RaceRecord.LocationKind.FIELD
        ? NONE.asInstanceOf(variable.substring(0, variable.lastIndexOf('.')))
        : NONE;
  }

  boolean isHandedOver() {
    return stage == Stage.HANDED_OVER || stage == Stage.CLOSED;
  }

  Stream<String> classes() {
    return keepers.stream().flatMap(keeper -> keeper.classes.stream());
  }

  /** Returns the type that the outermost keeper wraps, if the route is still at that keeper. */
  @Nullable Type wrapped() {
    return (keepers.isEmpty() || stage == Stage.CLOSED) ? null : outermost().wrapped;
  }

  /** Returns the classes that the object which the route follows is known to be an instance of. */
  Stream<String> classesAtHand() {
    return (keepers.isEmpty() || stage == Stage.CLOSED || !outermost().isAtHand)
        ? Stream.empty()
        : outermost().classes.stream();
  }

  /** Notes that the route goes on with an array or another container of the outermost keeper. */
  Custody contained() {
    return keepers.isEmpty()
        ? this
        : unwrapped().with(new Keeper(outermost().classes, null, false));
  }

  /** Leaves out the outermost keeper, because it was created around the object for one use. */
  Custody unwrapped() {
    return new Custody(keepers.subList(0, keepers.size() - 1), stage);
  }

  /**
   * An object that holds the project's value as a mere {@code Object} promises nothing about it.
   */
  Custody inProject() {
    if (stage != Stage.IN_LIBRARY) {
      return this;
    }
    return new Custody(
        (!keepers.isEmpty() && outermost().isOpaque) ? unwrapped().keepers : keepers,
        Stage.HANDED_OVER);
  }

  Custody throughUnknownCode() {
    return new Custody(keepers, isHandedOver() ? Stage.CLOSED : Stage.OBSCURED);
  }

  /** Adds the object that has a field. */
  Custody through(Holder field, boolean wraps) {
    return isHandedOver()
        ? new Custody(keepers, Stage.CLOSED)
        : with(
            new Keeper(
                List.of(field.className()),
                wraps ? field.type() : null,
                true,
                field.type().equals(Type.getType(Object.class))));
  }

  /** Notes that the object on the route runs a method of a class. */
  Custody asInstanceOf(String className) {
    if (isHandedOver()) {
      return this;
    } else if (keepers.isEmpty() || !outermost().isAtHand) {
      return with(new Keeper(List.of(className), null, true));
    }
    Keeper known = outermost();
    return unwrapped()
        .with(new Keeper(append(known.classes, className), known.wrapped, true, known.isOpaque));
  }

  private Keeper outermost() {
    return keepers.get(keepers.size() - 1);
  }

  private Custody with(Keeper keeper) {
    return new Custody(append(keepers, keeper), stage);
  }

  private static <T> List<T> append(List<T> list, T element) {
    return Stream.concat(list.stream(), Stream.of(element)).toList();
  }
}
