package dev.redflag.explore.story;

import java.util.HashMap;
import java.util.Map;

/** The names under which a report shows the threads of one schedule. Each name is unique. */
public final class ThreadNames {
  private final Map<String, Thread> threads;
  private final Map<String, Integer> uses = new HashMap<>();

  public ThreadNames(Map<String, Thread> threads) {
    this.threads = threads;
    threads.values().forEach(thread -> uses.merge(thread.getName(), 1, Integer::sum));
  }

  /** Returns the name of the thread with an id. */
  String of(String id) {
    Thread thread = threads.get(id);
    String name = thread == null ? "" : thread.getName();
    if (name.isEmpty()) {
      return id;
    }
    return uses.getOrDefault(name, 0) > 1 ? name + " (" + id + ")" : name;
  }

  public String quoted(String id) {
    return "thread \"" + of(id) + "\"";
  }

  @SuppressWarnings("ReferenceEquality") // A subclass of Thread may override equals.
  String quoted(Thread thread) {
    for (Map.Entry<String, Thread> known : threads.entrySet()) {
      if (known.getValue() == thread) {
        return quoted(known.getKey());
      }
    }
    return "thread \"" + thread.getName() + "\"";
  }
}
