package dev.redflag.predict;

import java.util.AbstractQueue;
import java.util.Collections;
import java.util.Hashtable;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Vector;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.NullMarked;

/**
 * Recognizes the JDK's thread-safe containers. It tests classes only: interfaces are slow to rule
 * out.
 */
@NullMarked
final class ThreadSafeContainers {
  private static final Class<?> SYNCHRONIZED_MAP = Collections.synchronizedMap(Map.of()).getClass();
  private static final Class<?> SYNCHRONIZED_COLLECTION =
      Collections.synchronizedCollection(List.of()).getClass();

  private ThreadSafeContainers() {}

  static boolean contains(Object o) {
    return o instanceof ConcurrentHashMap
        || o instanceof AtomicInteger
        || o instanceof AtomicLong
        || o instanceof AtomicReference
        || o instanceof AtomicBoolean
        || (o instanceof AbstractQueue
            && !(o instanceof PriorityQueue)
            && o.getClass().getClassLoader() == null)
        || o instanceof ConcurrentHashMap.KeySetView
        || o instanceof ConcurrentSkipListMap
        || o instanceof ConcurrentSkipListSet
        || o instanceof ConcurrentLinkedDeque
        || o instanceof CopyOnWriteArrayList
        || o instanceof CopyOnWriteArraySet
        || o instanceof Hashtable
        || o instanceof Vector
        || SYNCHRONIZED_MAP.isInstance(o)
        || SYNCHRONIZED_COLLECTION.isInstance(o);
  }
}
