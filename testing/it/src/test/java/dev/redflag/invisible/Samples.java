package dev.redflag.invisible;

import java.io.StringReader;
import java.lang.reflect.Array;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.CharBuffer;
import java.nio.DoubleBuffer;
import java.nio.FloatBuffer;
import java.nio.IntBuffer;
import java.nio.LongBuffer;
import java.nio.ShortBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.MessageDigest;
import java.security.Signature;
import java.text.BreakIterator;
import java.text.ChoiceFormat;
import java.text.Collator;
import java.text.DecimalFormat;
import java.text.FieldPosition;
import java.text.MessageFormat;
import java.text.ParsePosition;
import java.text.SimpleDateFormat;
import java.time.DayOfWeek;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Calendar;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.Date;
import java.util.DoubleSummaryStatistics;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.GregorianCalendar;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.IntSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.LinkedList;
import java.util.List;
import java.util.Locale;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.Scanner;
import java.util.SplittableRandom;
import java.util.StringJoiner;
import java.util.StringTokenizer;
import java.util.TimeZone;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.WeakHashMap;
import java.util.concurrent.Callable;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.Adler32;
import java.util.zip.CRC32;
import java.util.zip.CRC32C;
import javax.crypto.Cipher;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** Objects of the modelled classes, and arguments that change them little or not at all. */
@SuppressWarnings({
  "JdkObsolete",
  "JavaUtilDate",
  "InsecureCryptoUsage",
  "UnnecessaryStringBuilder"
})
final class Samples {
  private static final List<List<String>> CONTENTS =
      List.of(List.of(), List.of("a"), List.of("a", "b", "c"));

  private Samples() {}

  /** Returns factories of receivers. Each call gives an equal object. */
  static List<Callable<Object>> receivers() throws GeneralSecurityException {
    List<Callable<Object>> all = new ArrayList<>();
    for (List<String> content : CONTENTS) {
      collections(content).forEach(collection -> addWithIterator(all, collection));
      all.add(() -> Collections.checkedList(new ArrayList<>(content), String.class));
      for (Supplier<Map<Object, Object>> map : maps(content)) {
        all.add(map::get);
        addWithIterator(all, () -> map.get().keySet());
        addWithIterator(all, () -> map.get().values());
        addWithIterator(all, () -> map.get().entrySet());
      }
      String text = String.join(" ", content);
      all.add(() -> new StringBuilder(text));
      all.add(() -> new StringTokenizer(text));
      all.add(() -> new Scanner(new StringReader(text)));
      all.add(() -> joined(content));
      all.add(() -> matched(text));
      all.add(() -> breaks(text));
      all.add(() -> BitSet.valueOf(text.getBytes(StandardCharsets.US_ASCII)));
    }
    all.addAll(others());
    all.addAll(engines());
    return all;
  }

  private static void addWithIterator(
      List<Callable<Object>> all, Supplier<? extends Collection<?>> collection) {
    all.add(collection::get);
    all.add(
        () ->
            collection.get() instanceof List<?> l ? l.listIterator() : collection.get().iterator());
  }

  private static List<Supplier<Collection<?>>> collections(List<String> content) {
    return List.of(
        () -> new ArrayList<>(content),
        () -> new ArrayList<>(content).subList(0, content.size()),
        () -> new LinkedList<>(content),
        () -> new LinkedList<>(content).subList(0, content.size()),
        () -> Arrays.asList(content.toArray()),
        () -> new ArrayDeque<>(content),
        () -> new PriorityQueue<>(content),
        () -> new HashSet<>(content),
        () -> new LinkedHashSet<>(content),
        () -> new TreeSet<>(content),
        () -> content.isEmpty() ? EnumSet.noneOf(DayOfWeek.class) : EnumSet.of(DayOfWeek.MONDAY),
        () -> EnumSet.of(Character.UnicodeScript.LATIN));
  }

  @SuppressWarnings("unchecked") // The calls are reflective, and may pass any key.
  private static List<Supplier<Map<Object, Object>>> maps(List<String> keys) {
    return List.of(
        () -> filled(new HashMap<>(), keys),
        () -> filled(new LinkedHashMap<>(), keys),
        () -> filled(new LinkedHashMap<>(16, 0.75f, true), keys),
        () -> filled(new TreeMap<>(), keys),
        () -> ((TreeMap<Object, Object>) filled(new TreeMap<>(), keys)).headMap("z"),
        () -> filled(new IdentityHashMap<>(), keys),
        () -> filled(new WeakHashMap<>(), keys),
        () -> (Map<Object, Object>) (Map<?, ?>) new EnumMap<>(Map.of(DayOfWeek.MONDAY, "a")));
  }

  private static Map<Object, Object> filled(Map<Object, Object> map, List<String> keys) {
    keys.forEach(key -> map.put(key, key));
    return map;
  }

  private static StringJoiner joined(List<String> parts) {
    StringJoiner joiner = new StringJoiner(",");
    parts.forEach(joiner::add);
    return joiner;
  }

  private static Matcher matched(String text) {
    Matcher matcher = Pattern.compile("(?<a>a)").matcher(text);
    return matcher.find() ? matcher : matcher.reset();
  }

  private static BreakIterator breaks(String text) {
    BreakIterator words = BreakIterator.getWordInstance(Locale.ROOT);
    words.setText(text);
    return words;
  }

  private static Calendar calendar(Consumer<Calendar> change) {
    Calendar calendar = new GregorianCalendar();
    calendar.setTimeInMillis(0);
    change.accept(calendar);
    return calendar;
  }

  @SuppressWarnings("deprecation") // A setter leaves the fields of a date to be normalized.
  private static List<Callable<Object>> others() {
    return List.of(
        () -> calendar(calendar -> {}),
        () -> calendar(calendar -> calendar.set(Calendar.MINUTE, 5)),
        () -> new Date(0),
        () -> new Date(100, Calendar.FEBRUARY, 1),
        () -> new SplittableRandom(1),
        IntSummaryStatistics::new,
        LongSummaryStatistics::new,
        DoubleSummaryStatistics::new,
        () -> ByteBuffer.allocate(32).mark(),
        () -> CharBuffer.allocate(8).mark(),
        () -> ShortBuffer.allocate(8),
        () -> IntBuffer.allocate(8),
        () -> LongBuffer.allocate(8),
        () -> FloatBuffer.allocate(8),
        () -> DoubleBuffer.allocate(8),
        StandardCharsets.UTF_8::newEncoder,
        StandardCharsets.UTF_8::newDecoder,
        () -> new SimpleDateFormat("y", Locale.ROOT),
        () -> new DecimalFormat("0.0"),
        () -> new MessageFormat("{0,number}"),
        () -> new ChoiceFormat("0#a|1#b"),
        () -> Collator.getInstance(Locale.ROOT),
        CRC32::new,
        CRC32C::new,
        Adler32::new);
  }

  private static List<Callable<Object>> engines() throws GeneralSecurityException {
    KeyPair keys = KeyPairGenerator.getInstance("EC").generateKeyPair();
    return List.of(
        () -> MessageDigest.getInstance("SHA-256"),
        () -> {
          Signature signature = Signature.getInstance("SHA256withECDSA");
          signature.initVerify(keys.getPublic());
          return signature;
        },
        () -> {
          Cipher cipher = Cipher.getInstance("AES");
          cipher.init(Cipher.ENCRYPT_MODE, new SecretKeySpec(new byte[16], "AES"));
          return cipher;
        },
        () -> {
          Mac mac = Mac.getInstance("HmacSHA256");
          mac.init(new SecretKeySpec(new byte[16], "HmacSHA256"));
          return mac;
        });
  }

  /** Returns new values for a parameter. */
  static List<Object> arguments(Class<?> type) {
    if (type.isPrimitive()) {
      return switch (type.getName()) {
        case "int" -> List.of(0, 1, 3);
        case "long" -> List.of(0L, 1L);
        case "boolean" -> List.of(false, true);
        case "char" -> List.of('a');
        case "double" -> List.of(0.0);
        case "float" -> List.of(0.0f);
        default -> List.of((byte) 0);
      };
    } else if (type == Object.class) {
      return Arrays.asList("a", "z", 1, DayOfWeek.MONDAY, new Date(0), calendar(c -> {}), null);
    } else if (type.isArray()) {
      Class<?> element = type.getComponentType();
      return List.of(Array.newInstance(element, 0), Array.newInstance(element, 4));
    }
    List<Object> fitting = new ArrayList<>(objects());
    fitting.removeIf(value -> !type.isInstance(value));
    return fitting.isEmpty() ? Collections.singletonList(null) : fitting;
  }

  private static List<Object> objects() {
    return List.of(
        "",
        "a",
        "1",
        List.of(),
        List.of("a"),
        List.of("z"),
        List.of("a", "b", "c"),
        Map.of(),
        Map.of("a", "a"),
        Comparator.naturalOrder(),
        (Predicate<Object>) value -> false,
        (UnaryOperator<Object>) value -> value,
        (Function<Object, Object>) value -> null,
        (BiFunction<Object, Object, Object>) (key, value) -> value,
        (BiFunction<Object, Object, Object>) (key, value) -> null,
        (Consumer<Object>) value -> {},
        (BiConsumer<Object, Object>) (key, value) -> {},
        (IntFunction<Object[]>) Object[]::new,
        new Random(1),
        new StringBuilder(),
        new StringBuffer(),
        new StringJoiner(""),
        new BitSet(),
        new Date(0),
        calendar(calendar -> {}),
        TimeZone.getDefault(),
        Locale.ROOT,
        Pattern.compile("a"),
        new FieldPosition(0),
        new ParsePosition(0),
        ByteOrder.BIG_ENDIAN,
        ByteBuffer.allocate(0),
        CharBuffer.allocate(0));
  }
}
