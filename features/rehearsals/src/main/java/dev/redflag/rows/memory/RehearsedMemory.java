package dev.redflag.rows.memory;

import dev.redflag.rows.jdbc.JdbcGate;
import dev.redflag.twins.shared.CodeRoles;
import dev.redflag.twins.shared.Hidden;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the values of one rehearsal out of the program's memory, from where a later call or a
 * running thread would commit them. Safe for use by several threads.
 */
public final class RehearsedMemory {
  /*
   * A running thread takes an element as soon as it is added, so an addition cannot be undone later.
   * Instead, both calls of an execution work on one copy of each old collection that they change.
   * A collection that serves as a lock therefore still excludes the second call.
   *
   * Fields often describe a collection: its size, or whether it was loaded. So an execution that has
   * changed a collection or an element is undone as a whole, with all its stores to old objects.
   * Any other execution keeps its stores, because they may have started a pool or a server.
   */

  /** Precedes the name of a method that is called through a type of a library. */
  public static final String OF_LIBRARY = ".";

  private static final Pattern READS =
      Pattern.compile(
          "get|get(OrDefault|First|Last)|contains.*|size|isEmpty|peek.*|element|stream|forEach"
              + "|(last)?[iI]ndexOf|toArray|equals|hashCode|toString|\\w+Value");

  private static final Pattern ADDS =
      Pattern.compile("(add|offer|put|push|relaxedOffer|(try)?[tT]ransfer|compute|merge).*");

  private final CodeRoles roles;
  private final OldObjects old;
  private final LibraryCaches caches = new LibraryCaches();
  private final StoredFields allStores = new StoredFields();
  private final StoredFields counters = new StoredFields();
  private final LibraryChanges libraries = new LibraryChanges();

  /** By copy, the collection that it stands for. */
  private final Map<Object, Object> originals =
      Collections.synchronizedMap(new IdentityHashMap<>());

  /** The threads refer to these only softly. */
  private final List<Changes> evictions = new ArrayList<>();

  private volatile Changes changes = new Changes();
  private volatile Consumer<String> stop = reason -> {};
  private volatile boolean hasEnded;

  public RehearsedMemory(CodeRoles roles) {
    this.roles = roles;
    this.old = new OldObjects(roles);
  }

  /** Finds the objects of the call's receiver, if it has one. The hooks are off. */
  public void addRoot(@Nullable Object receiver) {
    if (receiver != null) {
      old.addRoot(receiver);
    }
  }

  /** Notes that the rehearsal starts, given what stops it with a clause that says why. */
  public void begin(Consumer<String> stop) {
    this.stop = stop;
  }

  /** Returns the changes of the execution that starts next. */
  public Changes changes() {
    return changes;
  }

  /**
   * Undoes the latest execution, and returns the eviction of what it has cached, if it has. A cache
   * may call its writer or its listeners, so the eviction must run like a rehearsed call.
   */
  public @Nullable Runnable undoExecution() {
    Changes ended = changes;
    changes = new Changes();
    Hidden.run(ended::undo);
    return Hidden.call(caches::takeEviction);
  }

  /** Returns the changes of an eviction, which no execution sees. */
  public Changes changesOfEviction() {
    evictions.add(new Changes());
    return evictions.get(evictions.size() - 1);
  }

  /** Undoes the changes of atomic numbers by all executions. The hooks are off. */
  public void undoCounters() {
    counters.restore(field -> true);
  }

  /** Undoes the stores of all executions. The hooks are off. */
  public void undoStores() {
    allStores.restore(field -> true);
  }

  /** Undoes the stores of numbers by all executions. The hooks are off. */
  public void undoNumbers() {
    allStores.restore(RehearsedMemory::isNumber);
  }

  private static boolean isNumber(Field field) {
    Class<?> type = field.getType();
    return type.isPrimitive() ? type != boolean.class : Number.class.isAssignableFrom(type);
  }

  /** Notes that the rehearsal has ended. Only the tasks of its calls are still kept apart. */
  public void end() {
    hasEnded = true;
  }

  public boolean hasEnded() {
    return hasEnded;
  }

  /** Returns the collection that a copy stands for, and any other object itself. */
  public Object originalOf(Object object) {
    return originals.getOrDefault(object, object);
  }

  /** What one execution has changed. Callers have the hooks off. */
  public final class Changes {
    private final Map<Object, CollectionCopy> copies =
        Collections.synchronizedMap(new IdentityHashMap<>());

    /** A changed counter describes no collection, so it does not undo the execution's stores. */
    private final Map<Object, Object> counterCopies =
        Collections.synchronizedMap(new IdentityHashMap<>());

    private final StoredFields stores = new StoredFields();

    private Changes() {}

    public RehearsedMemory memory() {
      return RehearsedMemory.this;
    }

    /** Notes the object or the class whose code runs, or whose static field is read. */
    public void onUser(Object user) {
      old.addIfRoot(user);
    }

    /**
     * Returns the object on which a method of a collection, a map or an atomic variable is to run,
     * or null if the call must not go on.
     *
     * @param isTask whether another thread works for the call; it may consume the program's queue
     */
    public @Nullable Object use(Object target, String method, boolean isTask) {
      if (method.startsWith(OF_LIBRARY) || !old.contains(target)) {
        return (originals.containsKey(target) || isOfProject(target))
            ? target
            : useWithoutCopy(target, method.replace(OF_LIBRARY, ""), old.isOfLibrary(target));
      } else if (CounterCopy.supports(target)) {
        return JdbcGate.isInOneTimeCode()
            ? target
            : counterCopies.computeIfAbsent(target, this::copyOfCounter);
      }
      CollectionCopy copy = copies.get(target);
      boolean adds = ADDS.matcher(method).matches();
      if (READS.matcher(method).matches() || (isTask && !adds)) {
        return copy == null ? target : copy.value;
      } else if (OldObjects.isAtomic(target)) {
        if (target instanceof Number
            && !counters.contains(target, "value")
            && !JdbcGate.isInOneTimeCode()) {
          counters.add(target, "value");
        }
        onStore(target, "value");
        return target;
      } else if (JdbcGate.isInOneTimeCode()) {
        return target;
      }
      copy = copy == null ? tryCopy(target) : copy;
      if (copy == null && adds && target instanceof Queue && !isOfProject(target)) {
        stop.accept("it adds to a queue of a library, whose consumer could commit that work");
        return null;
      } else if (copy == null && !isOfProject(target)) {
        return useWithoutCopy(target, method, true);
      }
      return copy == null ? target : copy.value;
    }

    /**
     * Returns the target, or stops the rehearsal and returns null if the method may change it for
     * good.
     */
    private @Nullable Object useWithoutCopy(Object target, String method, boolean isOld) {
      if (isOld) {
        libraries.onUseOfOld(target);
      }
      if (roles.isMockOrTest(target.getClass()) || !libraries.mayChange(target, method, isOld)) {
        return target;
      }
      stop.accept(
          "it changes an object that Redflag cannot restore (" + target.getClass().getName() + ")");
      return null;
    }

    private Object copyOfCounter(Object counter) {
      Object copy = CounterCopy.of(counter);
      originals.put(copy, counter);
      return copy;
    }

    private boolean isOfProject(Object object) {
      return roles.extendsMain(object.getClass());
    }

    private @Nullable CollectionCopy tryCopy(Object target) {
      boolean hasKnownClass =
          target.getClass().getClassLoader() == null
              || (isOfProject(target) && target instanceof Cloneable);
      boolean isContainer = target instanceof Collection || target instanceof Map;
      CollectionCopy copy = (hasKnownClass && isContainer) ? CollectionCopy.of(target) : null;
      if (copy != null) {
        originals.put(copy.value, target);
        copies.putIfAbsent(target, copy);
      }
      return copies.get(target);
    }

    /** Notes that a field is about to be assigned. A class stands for its static fields. */
    public void onStore(Object holder, String field) {
      onUser(holder);
      if (old.contains(holder) && !stores.contains(holder, field) && !JdbcGate.isInOneTimeCode()) {
        stores.add(holder, field);
        allStores.add(holder, field);
      }
    }

    /** Notes an entry of a library's cache. A factory of JPA sessions is its own key. */
    public void onCaching(Object cache, Object key) {
      caches.add(cache, key);
      if (old.isOfLibrary(cache)) {
        libraries.onUseOfOld(cache);
      }
    }

    /** Returns true if the calls may have read elements without their publishers' edges. */
    public boolean hasCopies() {
      return !copies.isEmpty();
    }

    private void undo() {
      List<CollectionCopy> made;
      synchronized (copies) {
        made = List.copyOf(copies.values());
      }
      if (made.stream().anyMatch(CollectionCopy::hasChanged) || stores.hasHolder(old::isElement)) {
        stores.restore(field -> true);
      }
    }
  }
}
