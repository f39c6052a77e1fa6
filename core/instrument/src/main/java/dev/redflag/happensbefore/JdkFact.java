package dev.redflag.happensbefore;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/**
 * What an analysis can know about a class or a method of the JDK. The table {@code jdk.facts} has
 * the subjects of each fact.
 *
 * <p>A fact is about a class, as in {@code java/lang/String}, about a member, as in {@code
 * java/lang/String.join}, or about a method, as in {@code join}. A wrong subject can hide a race,
 * whereas a missing one mostly costs time. Transformers use this class, so it has no lambdas.
 */
@NullMarked
@SuppressWarnings("ImmutableEnumChecker") // Only the static initializer fills the collections.
public enum JdkFact {
  // Values and pure code

  /** The class compares and hashes its own value, and calls no code of the program for that. */
  COMPARED_BY_VALUE,

  /** The class wraps a primitive. */
  BOX,

  /**
   * A common class that is no interface, so that a variable of it holds no object of the program.
   */
  CONCRETE,

  /** An interface that every JDK has, and that is the type of many variables. */
  COMMON_INTERFACE,

  /** The static methods of the class that take and return only numbers do nothing but compute. */
  ARITHMETIC,

  /** The member neither synchronizes nor calls the program. */
  PURE,

  /**
   * A much-used class that has no checked state. Calls on an interface also name {@code Object}.
   */
  NEVER_CHECKED,

  /** The sampling detectors need not watch this class of {@code java.util}. */
  UNWATCHED,

  /**
   * The class is not thread-safe. It has no state rule, because a run checks the fields of its
   * implementations.
   */
  XML_PROCESSOR,

  /**
   * Code that uses this class outside {@code java.util.concurrent} was written for several threads.
   */
  SUGGESTS_THREADS,

  /** Code for one thread also uses this class of {@code java.util.concurrent}. */
  SUGGESTS_NO_THREADS,

  // What a call keeps of its operands

  /**
   * The member keeps no reference that it gets, and hands none to another thread. It returns only
   * what it got, or what others knew before. It may call equals, hashCode, compareTo and toString
   * of its arguments, in the same thread.
   */
  KEEPS_NO_ARGUMENT,

  /** The member reads an array that is its last argument, and hands it to nobody. */
  READS_ARRAY,

  /** An object that is created by exactly this class name can be shown not to escape. */
  FOLLOWED,

  /**
   * A method of a {@link #FOLLOWED} class, of its iterators or of its views, which keeps its
   * receiver nowhere.
   */
  KEEPS_NO_RECEIVER,

  /** An {@code ArrayDeque} can have this type when it is asked to add all of a collection. */
  MAY_BE_DEQUE,

  /** A collection class whose new objects Caper follows. */
  FRESH_COLLECTION,

  /**
   * A method of collections that returns a view or an iterator. {@code entrySet} is absent because
   * its entries are views too, and they travel through unanalyzed code.
   */
  RETURNS_VIEW,

  /** A method of collections that does not retain the collections that it is given. */
  KEEPS_NO_COLLECTION,

  /** A method of {@code Collections} that retains no collection and no array. */
  COLLECTION_ALGORITHM,

  /** A method of {@code Arrays} that retains no array. */
  ARRAY_ALGORITHM,

  /** A final class whose methods retain no array. */
  KEEPS_NO_ARRAY,

  /** A class besides the collections whose methods do not publish their receiver. */
  PUBLISHES_NO_RECEIVER,

  /** The class has methods that take an array as an {@code Object}. */
  TAKES_ARRAY_AS_OBJECT,

  /** The member also reads the arrays inside those that it is given. */
  READS_NESTED_ARRAYS,

  /** A method of {@code Arrays} that writes to no argument. */
  WRITES_NO_ARRAY,

  // Streams

  /** A method of streams that passes on every element that is asked for. */
  STREAM_STAGE,

  /** A terminal operation that goes through the whole stream. */
  STREAM_END,

  /** A terminal operation that need not go through the whole stream. */
  STREAM_SHORT_END,

  // Locks and threads

  /** A class of locks that one thread holds at a time. A {@code Lock} may be a read lock. */
  EXCLUSIVE_LOCK,

  /** A method of locks or conditions that prediction models. */
  LOCKING,

  /** The method shows the state of other threads, or of a lock. */
  INSPECTS_THREADS,

  /** A method of {@code PrintStream} that only writes. */
  PRINTING,

  /** A method that is handed the stamp of a {@code StampedLock}, and validates nothing. */
  VALIDATES_NO_STAMP,

  /** The classes of this package make no other thread run the program's code. */
  STARTS_NO_THREAD,

  /** A class outside those packages that makes no other thread run the program's code. */
  ALSO_STARTS_NO_THREAD,

  /** A class of those packages that starts threads, registers callbacks or loads other code. */
  MAY_START_THREAD,

  /** A method that may use other threads, even in a class that starts none. */
  MAY_USE_THREADS,

  // What exploration must schedule

  /** An instance of the class may be a shared synchronizer or collection. */
  SHAREABLE,

  /** The class is an exception to {@link #SHAREABLE}. */
  UNSHARED,

  /** No other thread can influence or observe the method. */
  THREAD_LOCAL_EFFECT,

  /** The static member acts on other threads, or depends on them. */
  GLOBAL_EFFECT,

  /** The member uses the file system, which is shared like a variable. */
  USES_FILES,

  /** The member draws a random number. */
  RANDOM,

  /** The methods of the class correspond to the access modes of a {@code VarHandle}. */
  ATOMIC_VARIABLE,

  /** The member does not synchronize, or only as the detector knows, whatever its operands. */
  MODELLED_MEMORY_EFFECT,

  /** The receiver of the member has no position or content that a loop could use up. */
  INEXHAUSTIBLE,

  // Reflection

  /** An object of this class accesses a field that the call does not name. */
  ACCESSES_FIELDS,

  /** The class finds and calls the accessors of beans. */
  INTROSPECTS_BEANS,

  /** A reflective method that returns a method handle for a field. */
  CREATES_FIELD_HANDLE,

  /** A reflective method that leads to a constructor or a static initializer. */
  CREATES_OBJECTS,

  /** A reflective method that finds a method by its name. */
  FINDS_METHOD,

  /** A reflective method that can return or call any method of a class. */
  LISTS_METHODS,

  /** A reflective method that finds a field by its name. */
  FINDS_FIELD;

  private static final String ANY_CLASS = "*.";

  private final Set<String> names = new HashSet<>();
  private final List<String> prefixes = new ArrayList<>();

  static {
    Map<String, JdkFact> byKey = new HashMap<>();
    for (JdkFact fact : values()) {
      byKey.put(fact.name().toLowerCase(Locale.ROOT).replace('_', '-'), fact);
    }
    for (String row : RuleSet.resource("/dev/redflag/rules/jdk.facts").split("\n", -1)) {
      int end = row.indexOf(' ');
      if (end > 0 && !row.startsWith("#")) {
        for (String key : row.substring(end).strip().split(" ", -1)) {
          Objects.requireNonNull(byKey.get(key), key).add(row.substring(0, end));
        }
      }
    }
  }

  private void add(String subject) {
    int members = subject.indexOf('.') + 1;
    String owner = subject.startsWith(ANY_CLASS) ? "" : subject.substring(0, members);
    for (String part : subject.substring(members).split("\\|", -1)) {
      if (part.endsWith("*")) {
        prefixes.add(owner + part.substring(0, part.length() - 1));
      } else {
        names.add(owner + part);
      }
    }
  }

  /** Returns true if this fact holds for a class, a member or a method's name. */
  public boolean holdsFor(String subject) {
    for (int i = 0; i < prefixes.size(); i++) {
      if (subject.startsWith(prefixes.get(i))) {
        return true;
      }
    }
    return names.contains(subject);
  }

  /** Returns the subjects that the table names in full. */
  public Set<String> subjects() {
    return Set.copyOf(names);
  }
}
