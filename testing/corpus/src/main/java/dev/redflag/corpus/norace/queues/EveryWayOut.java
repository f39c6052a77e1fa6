// row: 62
package dev.redflag.corpus.norace.queues;

import dev.redflag.corpus.Threads;
import dev.redflag.invisible.Barrier;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Spliterator;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.concurrent.DelayQueue;
import java.util.concurrent.Delayed;
import java.util.concurrent.LinkedBlockingDeque;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.LinkedTransferQueue;
import java.util.concurrent.PriorityBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Whichever public method of a concurrent collection, or of a view of it, hands an element out,
 * that comes after it was put in. Each call has a collection of its own, and they are used in the
 * order of their filling: no call leans on what another one has learned.
 */
public class EveryWayOut {
  static final class Item implements Delayed {
    int value = 1;

    @Override
    public long getDelay(TimeUnit unit) {
      return 0;
    }

    @Override
    public int compareTo(Delayed other) {
      return 0;
    }
  }

  /** A call on a container, or on what its method {@code view} returns, if that is not null. */
  record Call(Object container, Method view, Method method) {}

  static final List<String> VIEWS =
      List.of(
          "subList",
          "reversed",
          "keySet",
          "values",
          "entrySet",
          "descendingMap",
          "descendingSet",
          "iterator",
          "listIterator",
          "spliterator");

  static final List<Supplier<Object>> CONTAINERS =
      List.of(
          () -> new ArrayBlockingQueue<>(4),
          LinkedBlockingQueue::new,
          LinkedBlockingDeque::new,
          PriorityBlockingQueue::new,
          DelayQueue::new,
          LinkedTransferQueue::new,
          ConcurrentLinkedQueue::new,
          ConcurrentLinkedDeque::new,
          ConcurrentSkipListSet::new,
          ConcurrentHashMap::newKeySet,
          CopyOnWriteArrayList::new,
          CopyOnWriteArraySet::new,
          ConcurrentHashMap::new,
          ConcurrentSkipListMap::new);

  static int seen;

  static void read(Object o) {
    if (o instanceof Item item) {
      seen += item.value;
    } else if (o instanceof Iterable<?> all) {
      read(all.iterator());
    } else if (o instanceof Iterator<?> all) {
      all.forEachRemaining(EveryWayOut::read);
    } else if (o instanceof Spliterator<?> all) {
      read(all.trySplit());
      all.forEachRemaining(EveryWayOut::read);
    } else if (o instanceof Stream<?> all) {
      read(all.sequential().toArray());
    } else if (o instanceof Object[] all) {
      read(Arrays.asList(all));
    } else if (o instanceof Map<?, ?> map) {
      read(map.entrySet());
    } else if (o instanceof Map.Entry<?, ?> entry) {
      read(entry.getKey());
      read(entry.getValue());
    }
  }

  static Object argument(Class<?> type) {
    if (type.getPackageName().equals("java.util.function") && type != IntFunction.class) {
      return Proxy.newProxyInstance(
          EveryWayOut.class.getClassLoader(),
          new Class<?>[] {type},
          (proxy, method, arguments) -> {
            read(arguments);
            return argument(method.getReturnType());
          });
    }
    return switch (type.getSimpleName()) {
      case "boolean" -> true;
      case "int" -> 1;
      case "long" -> Long.MAX_VALUE;
      case "double" -> 0.0;
      case "TimeUnit" -> TimeUnit.SECONDS;
      case "Collection" -> new ArrayList<>();
      case "Object[]" -> new Object[0];
      case "IntFunction" -> (IntFunction<Object[]>) Object[]::new;
      case "Object", "Delayed" -> new Item();
      default -> null;
    };
  }

  @SuppressWarnings("unchecked")
  static void fill(Call call) {
    if (call.container instanceof Map<?, ?>) {
      ((Map<Item, Item>) call.container).put(new Item(), new Item());
    } else {
      ((Collection<Item>) call.container).add(new Item());
    }
  }

  static Object invoke(Object on, Method method) throws ReflectiveOperationException {
    Object[] arguments = Stream.of(method.getParameterTypes()).map(EveryWayOut::argument).toArray();
    if (on instanceof List<?> && arguments.length > 0 && arguments[0] instanceof Integer) {
      arguments[0] = 0;
    }
    Object result = method.invoke(on, arguments);
    read(arguments);
    return result;
  }

  static void make(Call call) throws ReflectiveOperationException {
    Thread.currentThread().setName(call.container.getClass() + " " + call.view + " " + call.method);
    try {
      read(
          invoke(
              call.view == null ? call.container : invoke(call.container, call.view), call.method));
    } catch (InvocationTargetException refused) {
      assert refused.getCause() instanceof RuntimeException;
    }
  }

  static List<Method> methods(Class<?> of) {
    return Stream.of(of.getMethods()).filter(EveryWayOut::isTried).toList();
  }

  static boolean isTried(Method method) {
    return method.getDeclaringClass() != Object.class
        && Modifier.isPublic(method.getDeclaringClass().getModifiers())
        && !Modifier.isStatic(method.getModifiers())
        && !method.getName().endsWith("ransfer"); // waits for a taker
  }

  public static void main(String[] args) throws Exception {
    List<Call> calls = new ArrayList<>();
    for (Supplier<Object> container : CONTAINERS) {
      for (Method method : methods(container.get().getClass())) {
        calls.add(new Call(container.get(), null, method));
        if (VIEWS.contains(method.getName()) && !method.isBridge()) {
          for (Method ofView : methods(method.getReturnType())) {
            calls.add(new Call(container.get(), method, ofView));
          }
        }
      }
    }
    Threads.run(
        () -> {
          calls.forEach(EveryWayOut::fill);
          Barrier.signal(1);
        },
        () -> {
          Barrier.await(1);
          for (Call call : calls) {
            make(call);
          }
        });
    if (seen < calls.size() / 4) {
      throw new IllegalStateException("only " + seen + " elements came out");
    }
  }
}
