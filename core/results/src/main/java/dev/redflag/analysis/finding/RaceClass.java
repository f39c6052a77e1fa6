package dev.redflag.analysis.finding;

/**
 * What kind of mistake a race looks like; the graver first, those that are often harmless last.
 * Each has a page in {@code docs/patterns}, named by its key.
 */
public enum RaceClass {
  /** An object of the JDK that is not thread-safe is used by several threads. */
  COLLECTION_MISUSE(
      "collection-misuse",
      "an object that is not thread-safe is shared",
      "give each thread its own instance, or guard each whole use with one lock",
      false),
  /** Several threads use an entity whose persistence framework keeps state in it. */
  SHARED_ENTITY(
      "shared-entity",
      "two threads use this entity, which belongs to the thread of its session",
      "hand over the key of the entity instead, and let the other thread load it in a session of its own",
      false),
  /** A reference is looked at without the lock that it is set under. */
  DOUBLE_CHECKED_LOCKING(
      "double-checked-locking",
      "the check without the lock may see a partly constructed object",
      "make the field volatile, or create the object in the static initializer of a holder class",
      false),
  /** A reference or value is looked at and set where it is unset. */
  LAZY_INITIALIZATION(
      "lazy-initialization",
      "several threads may initialize the value, or see it partly initialized",
      "initialize in a static initializer or constructor, or under one lock that readers also take",
      false),
  /** An object's fields are read by a thread that its construction was not ordered before. */
  UNSAFE_PUBLICATION(
      "unsafe-publication",
      "the object was published without synchronization, so the reader may see it partly constructed",
      "publish the object through a volatile or final field, a lock, or a concurrent collection, or make"
          + " all its fields final",
      false),
  /** A value is read, changed or judged, and written back: updates are lost. */
  LOST_UPDATE(
      "lost-update",
      "the update is not atomic, so one thread can overwrite the update of another",
      "do the whole update under one lock, or use an atomic class such as AtomicInteger or LongAdder;"
          + " volatile alone is not enough",
      false),
  /** A value that one thread sets, a constant, and another acts on. */
  FLAG("flag", "the reader may never see the new value", "make the field volatile", false),
  /** Two threads write the same constant. */
  SAME_VALUE_WRITE(
      "same-value-write",
      "a write stores the same value again, which does not make the race harmless",
      "make the field volatile, or guard it and the data that depends on it with one lock",
      false),
  /** A long or double that may be seen half written. */
  TORN_VALUE(
      "torn-value",
      "a long or double may be written in two halves, so the reader may see a mixed value",
      "make the field volatile, or guard it with one lock",
      false),
  /** Elements of a shared array. */
  ARRAY_ELEMENT(
      "array-element",
      "threads access the same array element",
      "give each thread its own range or array, use a class such as AtomicIntegerArray, or guard the array with one"
          + " lock; a volatile reference to the array does not order its elements",
      false),
  /** A static field that none of the others fits. */
  STATIC_FIELD(
      "static-field",
      "all threads share this static field",
      "make it final, volatile or thread-local, or guard it with one lock",
      false),
  /** None of these. */
  UNORDERED(
      "unordered-access",
      "the accesses may occur in any order, and a read may see a stale value",
      "guard both accesses with one lock, or make the field volatile if no access depends on another",
      false),
  /** A reference to an object that cannot change is handed over by a race. */
  IMMUTABLE_PUBLICATION(
      "immutable-publication",
      "the object is immutable, so the reader sees either the old or the new one, fully constructed",
      "make the field volatile unless a stale object is acceptable",
      true),
  /** A value that each thread may compute for itself is kept without a lock. */
  RACY_SINGLE_CHECK(
      "racy-single-check",
      "several threads may compute the cached value, but each sees a complete one",
      "none is needed if every thread computes the same value; otherwise see lazy-initialization",
      true),
  /** A counter for statistics only. */
  STATISTICS_COUNTER(
      "statistics-counter",
      "increments can be lost, which is harmless if an approximate count is enough",
      "use a LongAdder if the count must be exact",
      true),
  /** One thread looks at a bit, another changes other bits. */
  SAFE_FLAG_UPDATE(
      "safe-flag-update",
      "the reader tests other bits than the writer changes",
      "none is needed if only one thread changes the bits; otherwise use an atomic class or one lock",
      true),
  /** A variable for which any recent value is good, such as a cached time. */
  SPECIAL_VARIABLE(
      "special-variable",
      "any recent value is acceptable here, as for a cached time or a compiler-generated field",
      "make the field volatile if readers must see the latest value",
      true),
  /** Threads take the same locks in different orders. */
  LOCK_ORDER(
      "lock-order-inversion",
      "each thread can end up waiting for a lock that another one holds",
      "take the locks in one order everywhere, or release the first lock before calling code that takes the second",
      false),
  /** Pinned virtual threads wait for one that has no carrier. */
  CARRIER_STARVATION(
      "carrier-starvation",
      "pinned virtual threads keep all carriers, so no other virtual thread can run",
      "do not block where a virtual thread is pinned; initialize the class beforehand, or replace the monitor with a ReentrantLock",
      false),
  /** An update of a thread-safe container depends on an earlier check of it. */
  CHECK_THEN_ACT(
      "check-then-act",
      "the result of the check may be out of date when the thread acts on it",
      "use one atomic operation such as putIfAbsent, compute or compareAndSet, or hold one lock across both calls",
      false),
  /** A check-then-act that only stores a computed value. */
  CACHE_FILL(
      "idempotent-cache-fill",
      "several threads may compute and store the value, which is harmless if any of the results will do",
      "use computeIfAbsent if the value must be computed only once",
      true);

  /** Returns what findings of this class are called. */
  public String title() {
    Finding.Kind kind =
        switch (this) {
          case LOCK_ORDER, CARRIER_STARVATION -> Finding.Kind.DEADLOCK;
          case CHECK_THEN_ACT, CACHE_FILL -> Finding.Kind.ATOMICITY;
          default -> Finding.Kind.FIELD;
        };
    return kind.title();
  }

  private final String key;
  private final String sentence;
  private final String repair;
  private final boolean benign;

  RaceClass(String key, String sentence, String repair, boolean benign) {
    this.key = key;
    this.sentence = sentence;
    this.repair = repair;
    this.benign = benign;
  }

  /** The name in JSON. */
  public String key() {
    return key;
  }

  /** What the class means, in a clause. */
  public String sentence() {
    return sentence;
  }

  /** The smallest repair, in a clause. */
  public String repair() {
    return repair;
  }

  /**
   * Whether such races are harmless more often than not. They are shown last, and never dropped.
   */
  public boolean benign() {
    return benign;
  }

  /** The class of that name in JSON; {@link #UNORDERED} for a name of a newer version. */
  public static RaceClass ofKey(String key) {
    for (RaceClass c : values()) {
      if (c.key.equals(key)) {
        return c;
      }
    }
    return UNORDERED;
  }
}
