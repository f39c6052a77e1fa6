package dev.redflag.runtime.jdk.objects.maps;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Supplier;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Places of values against real maps: one place names one value as long as the structure stays as
 * it is, whether it is found by the key, by the entry, by an iterator or by a walk.
 */
class MapPlacesTest {
  private static final int SEEDS = 12;
  private static final int STEPS = 150;

  /** A key that is known by its identity. */
  private static final class Token {}

  /** A key that code of the program compares. */
  private record Compared(int number) {}

  private enum Letter {
    A,
    B,
    C,
    D,
    E,
    F,
    G,
    H,
    I,
    J,
    K,
    L
  }

  private enum Kind {
    HASHED(HashMap::new, mixed()),
    SMALL(() -> new HashMap<>(2, 8), mixed()),
    LINKED(LinkedHashMap::new, mixed()),
    IN_ORDER_OF_ACCESS(() -> new LinkedHashMap<>(4, 0.75f, true), mixed()),
    IDENTICAL(IdentityHashMap::new, mixed()),
    TEXTS(TreeMap::new, texts()),
    TEXTS_BACKWARDS(() -> new TreeMap<>(Collections.reverseOrder()), texts()),
    NUMBERS(TreeMap::new, numbers()),
    DATES(TreeMap::new, dates()),
    DECIMALS(TreeMap::new, decimals()),
    BY_PROGRAM(() -> new TreeMap<>((a, b) -> a.toString().compareTo(b.toString())), texts()),
    LETTERS(TreeMap::new, letters()),
    ENUMS(MapPlacesTest::enums, letters());

    final Supplier<Map<Object, Object>> maker;
    final List<Object> keys;

    Kind(Supplier<Map<Object, Object>> maker, List<Object> keys) {
      this.maker = maker;
      this.keys = keys;
    }

    boolean tells(Object key) {
      return this == IDENTICAL
          || !(key instanceof Compared || key instanceof List)
              && this != DECIMALS
              && this != BY_PROGRAM;
    }
  }

  @SuppressWarnings({"unchecked", "rawtypes"})
  private static Map<Object, Object> enums() {
    return new EnumMap(Letter.class);
  }

  /** Keys of many classes; 64 of one hash, so that their bucket becomes a tree. */
  private static List<Object> mixed() {
    List<Object> keys = texts();
    keys.add(null);
    keys.addAll(numbers());
    keys.addAll(dates());
    keys.addAll(decimals());
    keys.addAll(letters());
    for (int i = 0; i < 10; i++) {
      keys.add((long) i << 16);
      keys.add((short) i);
      keys.add((float) i);
      keys.add(-0.0 * i);
      keys.add(new Token());
      keys.add(new Compared(i));
      keys.add(new UUID(i, i));
      keys.add(BigInteger.valueOf(i));
      keys.add(List.of(i));
    }
    return keys;
  }

  private static List<Object> texts() {
    List<Object> keys = new ArrayList<>();
    for (int i = 0; i < 64; i++) {
      StringBuilder text = new StringBuilder();
      for (int bit = 0; bit < 6; bit++) {
        text.append((i >>> bit & 1) == 0 ? "Aa" : "BB");
      }
      keys.add(text.toString());
      keys.add("key " + i);
    }
    return keys;
  }

  private static List<Object> numbers() {
    List<Object> keys = new ArrayList<>();
    for (int i = -20; i < 20; i++) {
      keys.add(i << 16);
      keys.add(i * 7919 + 1);
    }
    return keys;
  }

  private static List<Object> dates() {
    List<Object> keys = new ArrayList<>();
    for (int i = 0; i < 20; i++) {
      keys.add(LocalDate.ofEpochDay(i * 31L));
    }
    return keys;
  }

  /** Those that their order calls equal are one key of a tree, and two of a hash table. */
  private static List<Object> decimals() {
    List<Object> keys = new ArrayList<>();
    for (int i = 0; i < 10; i++) {
      keys.add(BigDecimal.valueOf(i, 0));
      keys.add(BigDecimal.valueOf(i * 10L, 1));
    }
    return keys;
  }

  private static List<Object> letters() {
    return new ArrayList<>(List.of((Object[]) Letter.values()));
  }

  @ParameterizedTest
  @EnumSource
  void aPlaceIsThatOfOneValueUntilTheStructureChanges(Kind kind) {
    for (int seed = 0; seed < SEEDS; seed++) {
      Random random = new Random(seed);
      Map<Object, Object> map = kind.maker.get();
      Places before = new Places(kind, map);
      for (int step = 0; step < STEPS; step++) {
        change(map, kind.keys, random);
        Places after = new Places(kind, map);
        if (after.structure == before.structure) {
          assertThat(after.byKey).hasSameSizeAs(before.byKey);
          before.byKey.forEach((k, place) -> assertThat(after.byKey.get(k)).isEqualTo(place));
        }
        before = after;
      }
    }
  }

  @ParameterizedTest
  @EnumSource(
      value = Kind.class,
      names = {"TEXTS", "TEXTS_BACKWARDS", "NUMBERS", "DATES", "BY_PROGRAM", "LETTERS"})
  void partsOfATreeComeByThePlacesOfItsValues(Kind kind) {
    for (int seed = 0; seed < SEEDS; seed++) {
      Random random = new Random(seed);
      NavigableMap<Object, Object> map = (NavigableMap<Object, Object>) kind.maker.get();
      for (int step = 0; step < STEPS; step++) {
        change(map, kind.keys, random);
        NavigableMap<Object, Object> part = part(map, kind.keys, random);
        for (Object key : map.keySet()) {
          boolean outside = kind.tells(key) && !part.containsKey(key);
          assertThat(Found.isOutside(part, map, key)).as("%s", key).isEqualTo(outside);
        }
        followed(kind, map, part);
      }
    }
  }

  private static NavigableMap<Object, Object> part(
      NavigableMap<Object, Object> map, List<Object> keys, Random random) {
    Object from = keys.get(random.nextInt(keys.size()));
    Object to = keys.get(random.nextInt(keys.size()));
    boolean first = random.nextBoolean();
    boolean second = random.nextBoolean();
    switch (random.nextInt(4)) {
      case 0:
        return map.headMap(to, first);
      case 1:
        return map.tailMap(from, first);
      case 2:
        return map.descendingMap().tailMap(from, second);
      default:
        TreeMap<Object, Object> order = new TreeMap<>(map.comparator());
        order.put(from, from);
        order.put(to, to);
        NavigableMap<Object, Object> part =
            map.subMap(order.firstKey(), first, order.lastKey(), second);
        return random.nextBoolean() ? part : part.descendingMap();
    }
  }

  /** A call that may change the structure, or values alone. */
  private static void change(Map<Object, Object> map, List<Object> keys, Random random) {
    Object key = keys.get(random.nextInt(keys.size()));
    Object value = random.nextInt(4) == 0 ? null : random.nextInt(5);
    switch (random.nextInt(12)) {
      case 0, 1, 2, 3 -> map.put(key, value);
      case 4 -> map.putIfAbsent(key, value);
      case 5 -> map.computeIfAbsent(key, k -> value);
      case 6 -> map.merge(key, 1, (old, one) -> value);
      case 7 -> map.get(key);
      case 8 -> map.remove(key);
      case 9 -> map.replace(key, value);
      case 10 -> {
        for (int i = random.nextInt(40); i > 0; i--) {
          map.put(keys.get(random.nextInt(keys.size())), value);
        }
      }
      default -> {
        if (random.nextInt(4) == 0) {
          map.clear();
        } else {
          map.keySet().removeIf(k -> random.nextInt(8) == 0);
        }
      }
    }
  }

  /** The places of all keys, each found in every way. */
  private static final class Places {
    final long structure;
    final Map<Object, Long> byKey = new IdentityHashMap<>();

    Places(Kind kind, Map<Object, Object> map) {
      structure = Found.structure(map);
      assertThat(Found.size(map)).isEqualTo(map.size());
      Set<Long> all = new TreeSet<>();
      for (Map.Entry<Object, Object> entry : map.entrySet()) {
        Object key = entry.getKey();
        long place = Found.of(map, key);
        byKey.put(key, place);
        if (kind.tells(key)) {
          assertThat(place).as("%s in %s", key, map).isNotIn(0L, -1L, -2L);
          assertThat(all.add(place)).as("%s in %s", key, map).isTrue();
          assertThat(Found.isNull(map, place)).isEqualTo(entry.getValue() == null);
        } else {
          assertThat(place).as("%s in %s", key, map).isEqualTo(-1);
          all.add(place);
        }
      }
      for (Object key : kind.keys) {
        if (!byKey.containsKey(key)) {
          boolean mayBe = !kind.tells(key) || map.containsKey(key);
          assertThat(Found.of(map, key) != 0).as("%s in %s", key, map).isEqualTo(mayBe);
        }
        long place = Found.of(map, key);
        assertThat(Found.atHand(map, key)).isIn(-2L, place);
      }
      followed(kind, map, map);
      assertThat(new TreeSet<>(Found.walked(map))).isEqualTo(all);
    }
  }

  /** What goes through a map, or a part of it, comes by the places of its values. */
  private static void followed(Kind kind, Map<Object, Object> map, Map<Object, Object> through) {
    Iterator<Map.Entry<Object, Object>> entries = through.entrySet().iterator();
    Iterator<Object> values = through.values().iterator();
    while (entries.hasNext()) {
      long next = Found.next(entries, map);
      assertThat(Found.next(values, map)).isEqualTo(next);
      values.next();
      Map.Entry<Object, Object> entry = entries.next();
      assertThat(Found.of(map, entry.getKey())).as("%s", entry).isEqualTo(next);
      assertThat(Found.ofEntry(map, entry)).as("%s", entry).isEqualTo(next);
    }
    assertThat(Found.next(entries, map)).isZero();
    assertThat(Found.next(values, map)).isZero();
  }

  /** The methods of the class, which the boot loader keeps to its own package. */
  private static final class Found {
    private static final Class<?> CLASS = of("dev.redflag.runtime.jdk.objects.maps.MapPlaces");
    private static final Class<?> WALK = of("dev.redflag.runtime.jdk.objects.maps.MapPlaces$Walk");
    private static final Method OF = method("of", Object.class, Object.class);
    private static final Method AT_HAND = method("atHand", Object.class, Object.class);
    private static final Method OF_ENTRY = method("ofEntry", Object.class, Object.class);
    private static final Method NEXT = method("next", Object.class, Object.class);
    private static final Method SIZE = method("size", Object.class);
    private static final Method STRUCTURE = method("structure", Object.class);
    private static final Method IS_NULL = method("isNull", Object.class, long.class);
    private static final Method IS_OUTSIDE =
        method("isOutside", Object.class, Object.class, Object.class);

    private static Class<?> of(String name) {
      try {
        return Class.forName(name);
      } catch (ClassNotFoundException e) {
        throw new AssertionError(e);
      }
    }

    private static Method method(String name, Class<?>... parameters) {
      try {
        Method found = CLASS.getDeclaredMethod(name, parameters);
        found.setAccessible(true);
        return found;
      } catch (NoSuchMethodException e) {
        throw new AssertionError(e);
      }
    }

    private static Object call(Method method, Object... arguments) {
      try {
        return method.invoke(null, arguments);
      } catch (IllegalAccessException | InvocationTargetException e) {
        throw new AssertionError(e);
      }
    }

    static long of(Object map, Object key) {
      return (long) call(OF, map, key);
    }

    static long atHand(Object map, Object key) {
      return (long) call(AT_HAND, map, key);
    }

    static long ofEntry(Object map, Object entry) {
      return (long) call(OF_ENTRY, map, entry);
    }

    static long next(Object iterator, Object map) {
      return (long) call(NEXT, iterator, map);
    }

    static int size(Object map) {
      return (int) call(SIZE, map);
    }

    static long structure(Object map) {
      return (long) call(STRUCTURE, map);
    }

    static boolean isNull(Object map, long place) {
      return (boolean) call(IS_NULL, map, place);
    }

    static boolean isOutside(Object part, Object map, Object key) {
      return (boolean) call(IS_OUTSIDE, part, map, key);
    }

    static List<Long> walked(Object map) {
      try {
        Constructor<?> maker =
            WALK.getDeclaredConstructor(Object.class, Object.class, boolean.class);
        maker.setAccessible(true);
        Object walk = maker.newInstance(map, null, false);
        Method count = WALK.getDeclaredMethod("count");
        Method place = WALK.getDeclaredMethod("place", int.class);
        count.setAccessible(true);
        place.setAccessible(true);
        List<Long> places = new ArrayList<>();
        for (int i = 0; i < (int) count.invoke(walk); i++) {
          places.add((long) place.invoke(walk, i));
        }
        return places;
      } catch (ReflectiveOperationException e) {
        throw new AssertionError(e);
      }
    }
  }
}
