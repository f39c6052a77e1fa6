package dev.redflag.analysis.finding;

import dev.redflag.analysis.finding.FindingContext.Origin;
import dev.redflag.analysis.finding.FindingContext.SharedObject;
import dev.redflag.runtime.race.SharedPath;
import dev.redflag.runtime.race.VariableUse;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Says how to fix a finding, with advice that fits the type of the shared object. */
@NullMarked
public final class Advice {
  private static final String LOCK =
      "guard each whole use, such as a loop or a check and what depends on it, with one lock";
  private static final String LOCK_LOOP =
      "hold one lock around the whole loop and at every change; a synchronized wrapper does not protect a loop";
  private static final String OWN_INSTANCE =
      "create one instance per call, or keep one per thread in a ThreadLocal";

  /**
   * The advice for some classes.
   *
   * @param replacement the thread-safe form of a collection, which repairs only single steps
   */
  private record Rule(Pattern type, String fix, @Nullable String replacement) {
    static Rule of(String type, String fix) {
      return new Rule(Pattern.compile(type), fix, null);
    }

    static Rule replace(String type, String by) {
      return new Rule(Pattern.compile("java\\.util\\.(" + type + ")(\\$.*)?"), LOCK, by);
    }
  }

  /** The first rule that matches applies. */
  private static final List<Rule> RULES =
      List.of(
          Rule.of(
              ".*\\$MockitoMock",
              "the test causes this race and needs the fix: stub the mock before another thread can call it, or first wait for that thread's"
                  + " calls; to change an answer later, let it read an AtomicReference"),
          Rule.of(
              "java\\.lang\\.foreign\\.MemorySegment",
              "give each thread its own range of the segment, use the atomic modes of a VarHandle,"
                  + " or guard every use with one lock"),
          Rule.replace(
              "HashMap", "a ConcurrentHashMap (or ConcurrentHashMap.newKeySet() for a set)"),
          Rule.replace("TreeMap", "a ConcurrentSkipListMap"),
          Rule.replace(
              "LinkedHashMap|WeakHashMap|IdentityHashMap|EnumMap", "Collections.synchronizedMap"),
          Rule.replace("HashSet", "ConcurrentHashMap.newKeySet()"),
          Rule.replace("TreeSet", "a ConcurrentSkipListSet"),
          Rule.replace("LinkedHashSet|\\w*EnumSet", "Collections.synchronizedSet"),
          Rule.replace("ArrayList", "a CopyOnWriteArrayList"),
          Rule.replace("ArrayDeque|LinkedList", "a ConcurrentLinkedDeque or a BlockingQueue"),
          Rule.replace("PriorityQueue", "a PriorityBlockingQueue"),
          Rule.of(
              "java\\.text\\.(Simple)?DateFormat",
              "use java.time.format.DateTimeFormatter, which is immutable, or " + OWN_INSTANCE),
          Rule.of(
              "javax\\.swing\\..*",
              "use Swing models only on the event dispatch thread, and hand changes to it with SwingUtilities.invokeLater"),
          Rule.of(
              "org\\.w3c\\.dom\\..*",
              "reading a DOM tree also changes it; give each thread its own document, or guard every use with one lock"),
          Rule.of("(javax\\.xml|org\\.xml)\\..*", OWN_INSTANCE),
          Rule.of(
              "java\\.util\\.(Date|\\w*Calendar)|java\\.sql\\.(Date|Time|Timestamp)",
              "use the immutable classes of java.time, or " + OWN_INSTANCE),
          Rule.of(
              "java\\.util\\.regex\\.Matcher",
              "share the Pattern, which is immutable, and create a Matcher for each call"),
          Rule.of(
              "java\\.util\\.SplittableRandom",
              "give each thread its own generator from split(), or use ThreadLocalRandom"),
          Rule.of(
              "java\\.nio\\.\\w*Buffer",
              "give each thread its own duplicate() or slice() of the buffer and its own range of"
                  + " bytes, or guard every use with one lock"),
          Rule.of(
              "java\\.lang\\.(Abstract)?StringBuilder",
              "give each thread its own builder, or guard every use with one lock"),
          Rule.of(
              "(java\\.text|java\\.security|javax\\.crypto|java\\.util\\.zip|java\\.nio\\.charset)\\..*"
                  + "|java\\.util\\.(Formatter|Scanner|StringJoiner|StringTokenizer)",
              OWN_INSTANCE));

  private Advice() {}

  /**
   * Returns the fix for a race inside the state of a library's object that the project shares.
   *
   * @param declaredUnsafe whether its class says that it is not thread-safe
   */
  public static String ofLibraryObject(String type, boolean declaredUnsafe) {
    String remedy = "give each thread its own instance, or guard every use with one lock";
    return declaredUnsafe
        ? "this " + type + " is declared as not thread-safe; " + remedy
        : "this "
            + type
            + " does not synchronize. If it is not meant to be shared, "
            + remedy
            + ". If its documentation says that it is, the race is the library's: upgrade it, or report the race to its authors";
  }

  /** Returns the fix for a race on one of several variables that form an object's structure. */
  public static String ofOwner(FindingContext.Owner owner) {
    return "hold one lock around each whole use of "
        + (owner.holder() == null ? "this " : "the ")
        + owner.description()
        + ", or give each thread its own instance; its fields change together, so a volatile or atomic field is not enough";
  }

  /**
   * Returns the fix for a race between twins, or null if the usual one fits its root.
   *
   * @param inEnum whether the state belongs to an enum, whose constants nobody can create
   */
  public static @Nullable String ofRoot(Finding finding, SharedPath path, boolean inEnum) {
    String field = path.narrowest();
    boolean isVariable = field.equals(finding.variable());
    boolean holdsJdkObject =
        finding.kind() == Finding.Kind.OBJECT && field.equals(finding.context().holder());
    boolean isLazy =
        finding.raceClass() == RaceClass.LAZY_INITIALIZATION
            || finding.raceClass() == RaceClass.DOUBLE_CHECKED_LOCKING;
    boolean isOfConstructor =
        finding.raceClass() == RaceClass.UNSAFE_PUBLICATION
            && finding.accesses().stream()
                .anyMatch(access -> NormalizedNames.place(access).endsWith(".<init>"));
    if (!finding.kind().isRace()
        || holdsJdkObject
        || finding.raceClass().benign()
        || isLazy
        || isOfConstructor) {
      return null;
    }
    String remedy;
    if (isVariable || inEnum) {
      remedy =
          "if the value belongs to one call, keep it in a local variable; otherwise "
              + ofPattern(finding);
    } else {
      remedy =
          "create that object for each call and keep it in a local variable, or make it thread-safe";
    }
    String cause =
        "all callers share "
            + (isVariable ? "" : "the object in ")
            + field
            + (field.equals(path.root()) ? "" : " through " + path.root())
            + "; ";
    return cause
        + remedy
        + ((path.isStatic() || inEnum)
            ? ""
            : ". A bean with state for one caller can also get the request or prototype scope");
  }

  /** Returns the fix as a clause, without a capital letter or a full stop. */
  public static String of(Finding finding) {
    FindingContext context = finding.context();
    if (context.origin() == Origin.DEPENDENCY) {
      if (!finding.kind().isRace()) {
        return "the "
            + finding.kind().noun()
            + " is inside a dependency; upgrade it, report the problem to its authors, or suppress the finding";
      }
      return "the race is inside a dependency; upgrade it, report the race to its authors, or"
          + " suppress the finding";
    }
    String fix = Evidence.of(finding).fix();
    if (fix != null) {
      return fix;
    }
    if (context.fix() != null) {
      return context.fix();
    }
    SharedObject object = context.object();
    if (object != null && !object.type().equals(finding.variable())) {
      return "this "
          + object.type()
          + " does not synchronize; give each thread its own instance, or guard every use with"
          + " one lock";
    }
    return ofPattern(finding);
  }

  private static String ofPattern(Finding finding) {
    return finding.kind() == Finding.Kind.OBJECT
        ? ofObject(finding.variable(), finding.raceClass())
        : ofField(finding.raceClass(), finding.kind() == Finding.Kind.STATIC);
  }

  /** Returns the fix of a pattern. Only a static field can be set by a static initializer. */
  public static String ofField(RaceClass pattern, boolean isStatic) {
    if (!isStatic && pattern == RaceClass.DOUBLE_CHECKED_LOCKING) {
      return "make the field volatile, or set it in the constructor and make it final";
    } else if (!isStatic && pattern == RaceClass.LAZY_INITIALIZATION) {
      return "initialize the field in the constructor and make it final, or under one lock that readers also take";
    }
    return pattern.repair();
  }

  /** Returns the fix for a field if the usual one of its pattern would hide the bug, or null. */
  public static @Nullable String ofField(RaceClass pattern, VariableUse use) {
    boolean expectsCheck =
        pattern == RaceClass.LAZY_INITIALIZATION || pattern == RaceClass.DOUBLE_CHECKED_LOCKING;
    return (use == VariableUse.SINGLE_STEPS
            || (use == VariableUse.CHECK_THEN_USE && (expectsCheck || pattern.benign())))
        ? null
        : ofUse(use);
  }

  /** Returns the fix for a shared object of a class, or else the usual fix of a pattern. */
  public static String ofObject(String type, RaceClass pattern) {
    Rule rule = ruleOf(type);
    return rule == null ? pattern.repair() : rule.fix();
  }

  /** Returns true for a collection, whose fix depends on how it is used. */
  public static boolean dependsOnUse(String type) {
    Rule rule = ruleOf(type);
    return rule != null && rule.replacement() != null;
  }

  /**
   * Returns the fix for a collection.
   *
   * @param type its class; null if the code has a lock for it, which it should keep
   */
  public static String ofCollection(@Nullable String type, VariableUse use) {
    Rule rule = type == null ? null : ruleOf(type);
    String by = rule == null ? null : rule.replacement();
    if (use == VariableUse.SINGLE_STEPS) {
      return by == null
          ? "hold the same lock at both accesses"
          : "use " + by + ", or guard every use with one lock";
    }
    boolean allowsLoops = by != null && !by.startsWith("Collections.");
    return (use == VariableUse.LOOP && allowsLoops)
        ? "use " + by + ", or " + LOCK_LOOP
        : ofUse(use);
  }

  private static String ofUse(VariableUse use) {
    return switch (use) {
      case SINGLE_STEPS, UNCLEAR -> LOCK;
      case LOOP -> LOCK_LOOP;
      case CHECK_THEN_USE ->
          "hold one lock from the check to the last use, and at every other access; making each single access safe is not enough";
      case REPLACE_THEN_FILL ->
          "fill a local object, and then assign it to a volatile field; other threads must not see it before it is complete";
      case OTHER_INSTANCE ->
          "the method uses the field of another instance under its own lock; lock that other instance for the access, and take the two locks one after the other";
    };
  }

  private static @Nullable Rule ruleOf(String type) {
    return RULES.stream()
        .filter(rule -> rule.type().matcher(type).matches())
        .findFirst()
        .orElse(null);
  }
}
