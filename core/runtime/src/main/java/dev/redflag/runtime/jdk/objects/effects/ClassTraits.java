package dev.redflag.runtime.jdk.objects.effects;

import dev.redflag.runtime.jdk.objects.StateClass;
import dev.redflag.runtime.jdk.objects.StateKind;
import dev.redflag.runtime.jdk.objects.StateTable;
import dev.redflag.runtime.jdk.objects.locations.StateOwners;
import dev.redflag.runtime.memory.Memory;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The properties of a class that the model needs and that the table of states does not express. */
@NullMarked
public final class ClassTraits {
  /** Classes whose {@code equals} accepts any instance of the JDK class that declares it. */
  private static final Set<String> DATES =
      Set.of("java.util.Date", "java.util.Calendar", "java.util.GregorianCalendar");

  /**
   * Immutable or thread-safe collections and maps whose {@code equals} acquires no lock. They have
   * no state in the model, but they read the state of the argument.
   */
  private static final Set<String> STATELESS_COMPARERS =
      Set.of(
          "java.util.Collections$CopiesList",
          "java.util.Collections$EmptyList",
          "java.util.Collections$EmptyMap",
          "java.util.Collections$EmptySet",
          "java.util.Collections$SingletonList",
          "java.util.Collections$SingletonMap",
          "java.util.Collections$SingletonSet",
          "java.util.ImmutableCollections$List12",
          "java.util.ImmutableCollections$ListN",
          "java.util.ImmutableCollections$Map1",
          "java.util.ImmutableCollections$MapN",
          "java.util.ImmutableCollections$MapN$1",
          "java.util.ImmutableCollections$Set12",
          "java.util.ImmutableCollections$SetN",
          "java.util.ImmutableCollections$SubList",
          "java.util.concurrent.ConcurrentHashMap",
          "java.util.concurrent.ConcurrentHashMap$EntrySetView",
          "java.util.concurrent.ConcurrentHashMap$KeySetView",
          "java.util.concurrent.ConcurrentSkipListMap",
          "java.util.concurrent.ConcurrentSkipListMap$EntrySet",
          "java.util.concurrent.ConcurrentSkipListMap$KeySet",
          "java.util.concurrent.ConcurrentSkipListMap$SubMap",
          "java.util.concurrent.ConcurrentSkipListSet",
          "java.util.concurrent.CopyOnWriteArrayList",
          "java.util.concurrent.CopyOnWriteArraySet");

  /** Wrappers that forward a call to a method of another name. */
  private static final Set<String> RENAMING_WRAPPERS =
      Set.of(
          "java.util.Collections$AsLIFOQueue",
          "java.util.Collections$CheckedMap",
          "java.util.ReverseOrderDequeView",
          "java.util.ReverseOrderSortedSetView",
          "java.util.ReverseOrderSortedMapView",
          "java.util.LinkedHashMap$ReversedLinkedHashMapView",
          "java.util.LinkedHashSet$1ReverseLinkedHashSetView",
          "java.util.LinkedList$ReverseOrderLinkedListView");

  private static final Class<?> REGULAR_ENUM_SET_ITERATOR =
      Memory.jdkClass("java.util.RegularEnumSet$EnumSetIterator");
  private static final Class<?> JUMBO_ENUM_SET_ITERATOR =
      Memory.jdkClass("java.util.JumboEnumSet$EnumSetIterator");
  private static final Class<?> HASH_MAP = Memory.jdkClass("java.util.HashMap");
  private static final Class<?> TREE_MAP = Memory.jdkClass("java.util.TreeMap");
  private static final Class<?> ENUM_MAP = Memory.jdkClass("java.util.EnumMap");
  private static final Class<?> IDENTITY_MAP = Memory.jdkClass("java.util.IdentityHashMap");

  private final boolean renamesCalls;

  /** True for the checked map, which renames only {@code putAll}: it checks all entries first. */
  private final boolean checkedMap;

  private final boolean format;
  private final boolean statelessComparer;
  private final long mapOffset;
  private final long sizeOffset;

  /** For dates and calendars, the JDK class that declares their {@code equals}. */
  private final @Nullable Class<?> comparedClass;

  private final @Nullable IteratorEnd iteratorEnd;

  ClassTraits(Class<?> c, @Nullable StateClass row) {
    String rowName = row == null ? "" : row.name();
    StateKind kind = row == null ? null : row.kind();
    renamesCalls = kind == StateKind.WRAPPER && RENAMING_WRAPPERS.contains(rowName);
    checkedMap = renamesCalls && rowName.equals("java.util.Collections$CheckedMap");
    format = rowName.startsWith("java.text.");
    comparedClass = DATES.contains(rowName) ? ClassHierarchy.declaringEquals(c) : null;
    mapOffset = StateOwners.field(c);
    statelessComparer = c.getClassLoader() == null && STATELESS_COMPARERS.contains(c.getName());
    boolean programSubclass = row != null && !ClassHierarchy.isJdk(c);
    sizeOffset = programSubclass ? ClassHierarchy.intFieldOffset(c, "size") : -1;
    iteratorEnd = kind == StateKind.ITERATOR ? IteratorEnd.of(c) : null;
  }

  /** Returns true if the iterator is at its end, so that the method throws and changes nothing. */
  public boolean isAtEnd(Object iterator, String method) {
    return iteratorEnd != null && iteratorEnd.isReached(iterator, method);
  }

  /** Returns true for an iterator whose {@code hasNext} does not look at its collection. */
  public boolean knowsItsEnd() {
    return iteratorEnd != null && iteratorEnd.isKnownToIterator();
  }

  /** Returns true if an iterator is at its end, and needs its collection no more to notice that. */
  public boolean hasLeftSource(Object iterator) {
    return knowsItsEnd() && isAtEnd(iterator, "next");
  }

  /** Returns true if the class has no state, but the method reads the state of its argument. */
  public boolean readsArgument(int number) {
    return statelessComparer && StateTable.method(number).name().equals("equals");
  }

  /** Returns the offset of the field that holds the map of a map-backed set, or -1. */
  long mapOffset() {
    return mapOffset;
  }

  /** Returns the offset of the size field that a program class inherits from the JDK, or -1. */
  public long sizeOffset() {
    return sizeOffset;
  }

  /** Returns true if such a wrapper forwards the call to a method of another name. */
  boolean renamesCall(int number) {
    return renamesCalls && (!checkedMap || StateTable.method(number).name().equals("putAll"));
  }

  /**
   * Returns true if {@code o.equals(argument)} reads the argument, given that both states have the
   * same name. A format compares only instances of its exact class. A date or calendar compares
   * instances of the class that declares {@code equals}.
   */
  public boolean isComparable(Object o, Object argument) {
    return format
        ? o.getClass() == argument.getClass()
        : comparedClass == null || comparedClass.isInstance(argument);
  }

  /** Returns true if an iterator copied the elements when it was created. */
  public static boolean traversesCopy(Object iterator) {
    Class<?> c = iterator.getClass();
    return c == REGULAR_ENUM_SET_ITERATOR || c == JUMBO_ENUM_SET_ITERATOR;
  }

  /** Returns true if each value of such a map is a location. {@code MapPlaces} finds the values. */
  public static boolean hasValueLocations(Class<?> c) {
    return HASH_MAP.isAssignableFrom(c)
        || TREE_MAP.isAssignableFrom(c)
        || ENUM_MAP.isAssignableFrom(c)
        || IDENTITY_MAP.isAssignableFrom(c);
  }
}
