package dev.redflag.pairs.heap;

import static dev.redflag.pairs.heap.ContainerTypes.OBJECT;

import dev.redflag.pairs.heap.HeapObject.Kind;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntConsumer;
import org.jspecify.annotations.NullMarked;

/**
 * Solves inclusion constraints between pointers (Andersen's analysis). Objects are identified by
 * number.
 *
 * <p>An object <em>leaks</em> when unanalyzed code may get it. Leaked objects do not flow back one
 * by one. A reference from unanalyzed code instead points to one {@code OUTSIDE} object, which
 * stands for all leaked objects of its type and so keeps the sets small.
 */
@NullMarked
final class PointsToGraph {
  final ContainerTypes types;

  /** The objects that unanalyzed code may have. */
  final Pointer leaked = new Pointer(OBJECT);

  /** The objects in fields, through which other threads may reach them. */
  final Pointer stored = new Pointer(OBJECT);

  /** The arrays that {@code Arrays.asList} wraps. */
  final Pointer listed = new Pointer("[Ljava/lang/Object;");

  private final List<HeapObject> objects = new ArrayList<>();
  private final List<Pointer> contents = new ArrayList<>();
  private final Map<String, Integer> outsideObjects = new HashMap<>();
  private final Map<String, Pointer> outsidePointers = new HashMap<>();
  private final ArrayDeque<Pointer> changed = new ArrayDeque<>();

  PointsToGraph(ContainerTypes types) {
    this.types = types;
    forEachObject(leaked, object -> expose(contentOf(object), isArray(object)));
    forEachObject(stored, object -> flow(contentOf(object), stored));
  }

  HeapObject get(int object) {
    return objects.get(object);
  }

  int size() {
    return objects.size();
  }

  private boolean isArray(int object) {
    return get(object).isArray();
  }

  /** Returns the elements of an array, or the collections that a view shows. */
  Pointer contentOf(int object) {
    return contents.get(object);
  }

  /** Adds an object, and returns its number. */
  int create(Kind kind, String type) {
    String element = ContainerTypes.elementOf(type);
    objects.add(new HeapObject(kind, type));
    contents.add(new Pointer(element == null ? OBJECT : element));
    return objects.size() - 1;
  }

  /** Returns the object that stands for all objects of a type in unanalyzed code. */
  int outsideObject(String type) {
    Integer known = outsideObjects.get(type);
    if (known != null) {
      return known;
    }
    int object = create(Kind.OUTSIDE, type);
    outsideObjects.put(type, object);
    if (ContainerTypes.elementOf(type) != null) {
      expose(contentOf(object), true);
    }
    return object;
  }

  /** Returns a constant pointer to the objects of a type in unanalyzed code. */
  Pointer outside(String type) {
    Pointer pointer = outsidePointers.get(type);
    if (pointer == null) {
      pointer = new Pointer(type);
      outsidePointers.put(type, pointer);
      addOutside(pointer);
    }
    return pointer;
  }

  /** Lets unanalyzed code assign to a pointer. */
  void addOutside(Pointer pointer) {
    if (types.mayHold(pointer.type)) {
      add(pointer, outsideObject(pointer.type));
    }
  }

  /** Lets unanalyzed code read a location, and assign to it if it is {@code writable}. */
  void expose(Pointer location, boolean writable) {
    flow(location, leaked);
    if (writable) {
      addOutside(location);
    }
  }

  /** Adds an object to a pointer, as far as the pointer's type admits it. */
  void add(Pointer pointer, int object) {
    int admitted = pointer.objects.get(object) ? -1 : narrow(object, pointer.type);
    if (admitted >= 0 && !pointer.objects.get(admitted)) {
      if (pointer.pending.isEmpty()) {
        changed.add(pointer);
      }
      pointer.objects.set(admitted);
      pointer.pending.set(admitted);
    }
  }

  /** Returns the part of an object that has a type, or -1 if there is none. */
  int narrow(int object, String type) {
    HeapObject known = get(object);
    if (type.equals(OBJECT) || types.isSubtype(known.type(), type)) {
      return object;
    }
    if (known.kind() == Kind.EXACT || !types.mayHold(type) || !types.mayCast(known.type(), type)) {
      return -1;
    }
    return known.isOutside() ? outsideObject(type) : object;
  }

  /** Adds an assignment. */
  void flow(Pointer from, Pointer to) {
    if (from != to) {
      forEachObject(from, object -> add(to, object));
    }
  }

  /** Passes all present and future objects of a pointer to a listener. */
  void forEachObject(Pointer pointer, IntConsumer listener) {
    BitSet present = (BitSet) pointer.objects.clone();
    present.andNot(pointer.pending);
    pointer.listeners.add(listener);
    present.stream().forEach(listener);
  }

  /** Passes the elements of each array of references in a pointer to {@code to}. */
  void loadElements(Pointer arrays, Pointer to) {
    forEachObject(arrays, object -> withElements(object, array -> flow(contentOf(array), to)));
  }

  /** Stores {@code from} in each array of references in a pointer. */
  void storeElements(Pointer from, Pointer arrays) {
    forEachObject(arrays, object -> withElements(object, array -> flow(from, contentOf(array))));
  }

  private void withElements(int object, IntConsumer action) {
    int array = narrow(object, listed.type);
    if (array >= 0) {
      action.accept(array);
    }
  }

  /** Propagates objects until nothing changes. */
  void solve() {
    while (!changed.isEmpty()) {
      Pointer pointer = changed.remove();
      int[] added = pointer.pending.stream().toArray();
      pointer.pending.clear();
      for (IntConsumer listener : List.copyOf(pointer.listeners)) {
        for (int object : added) {
          listener.accept(object);
        }
      }
    }
  }
}
