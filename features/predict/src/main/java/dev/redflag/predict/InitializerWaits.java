package dev.redflag.predict;

import dev.redflag.agent.lifecycle.DiagnosticCommands;
import dev.redflag.instrument.classfile.CodeOrigin;
import dev.redflag.predict.BlockedThreads.Holder;
import dev.redflag.predict.BlockedThreads.Wait;
import dev.redflag.runtime.thread.ThreadState;
import java.lang.instrument.Instrumentation;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Finds the threads that wait for another thread to initialize a class (JLS 12.4.2). The JVM calls
 * such a thread runnable, and names the class only in a thread dump. So a dump is taken when a
 * runnable thread has stopped using the processor. Only the watchdog calls this class.
 */
@NullMarked
final class InitializerWaits {
  private static final String LOCK = "the initialization of ";

  private static final Pattern DUMP =
      Pattern.compile(
          "^\".*\" #(\\d+) |^\\s+- waiting on the Class initialization monitor for (\\S+)",
          Pattern.MULTILINE);

  /**
   * A runnable thread at the last poll.
   *
   * @param examined whether it had used no processor time since the poll before
   * @param awaited the class that it waits for
   */
  private record Sample(long cpuTime, boolean examined, @Nullable String awaited) {}

  private final Instrumentation instrumentation;
  private Map<ThreadState, Sample> samples = Map.of();

  InitializerWaits(Instrumentation instrumentation) {
    this.instrumentation = instrumentation;
  }

  /** Returns the threads that wait for a class, each with a number that changes when it runs. */
  Map<ThreadState, Long> poll(List<ThreadState> threads) {
    Map<ThreadState, Sample> now = new HashMap<>();
    Map<ThreadState, Long> waiting = new HashMap<>();
    Map<Long, String> dump = null;
    for (ThreadState t : threads) {
      Thread running = runningThreadOf(t);
      long time = running == null ? -1 : VirtualThreads.cpuTimeOf(running);
      if (running == null || time < 0) {
        continue;
      }
      Sample sample = samples.get(t);
      if (sample == null || sample.cpuTime() != time) {
        sample = new Sample(time, false, null);
      } else if (!sample.examined()) {
        dump = (dump == null && !isInNativeCode(running)) ? awaitedClasses() : dump;
        sample =
            new Sample(time, true, dump == null ? null : dump.get(BlockedThreads.idOf(running)));
      }
      now.put(t, sample);
      if (sample.awaited() != null) {
        waiting.put(t, time);
      }
    }
    samples = now;
    return waiting;
  }

  /** Returns true if the last poll saw a runnable thread that may turn out to be waiting. */
  boolean isUndecided() {
    return samples.values().stream().anyMatch(sample -> !sample.examined());
  }

  /** Returns the platform thread that runs a thread of the program, if it is runnable. */
  private static @Nullable Thread runningThreadOf(ThreadState t) {
    ThreadGroup group = t.thread.getThreadGroup();
    if (t.thread.getState() != Thread.State.RUNNABLE
        || group == null
        || group.getParent() == null) {
      return null; // The JVM's own threads are in the root group, and idle like this.
    }
    return t.virtual ? VirtualThreads.carrierOf(t.thread) : t.thread;
  }

  private static boolean isInNativeCode(Thread thread) {
    ThreadInfo info =
        ManagementFactory.getThreadMXBean().getThreadInfo(BlockedThreads.idOf(thread));
    return info == null || info.isInNative();
  }

  /** Returns the classes that threads wait for, by thread id. */
  private Map<Long, String> awaitedClasses() {
    Map<Long, String> awaited = new HashMap<>();
    try {
      Matcher line =
          DUMP.matcher(
              DiagnosticCommands.open(instrumentation)
                  ? DiagnosticCommands.execute("Thread.print")
                  : "");
      long thread = -1;
      while (line.find()) {
        if (line.group(1) != null) {
          thread = Long.parseLong(line.group(1));
        } else {
          awaited.put(thread, line.group(2));
        }
      }
    } catch (ReflectiveOperationException e) {
      // This JVM offers no thread dump, so no wait can be proved.
    }
    return awaited;
  }

  /**
   * Returns the threads of which one initializes the class that a thread waits for, or null if it
   * waits for none.
   */
  @Nullable Wait waitOf(ThreadState waiter, List<ThreadState> threads) {
    String name = awaitedBy(waiter);
    if (name == null) {
      return null;
    }
    Set<String> supertypes = new HashSet<>();
    int namesakes = 0;
    for (Class<?> loaded : CodeOrigin.loadedClasses(instrumentation)) {
      if (loaded.getName().equals(name)) {
        namesakes++;
        addSupertypes(loaded, supertypes);
      }
    }
    List<Holder> inInitializer = new ArrayList<>();
    List<Holder> inSupertype = new ArrayList<>();
    for (ThreadState t : threads) {
      List<String> running = t.equals(waiter) ? List.of() : initializersOf(t);
      if (running.contains(name)) {
        inInitializer.add(new Holder(t, LOCK + name, null, Holder.Kind.INITIALIZATION));
      } else if (!t.equals(waiter)
          && (supertypes.contains(awaitedBy(t))
              || running.stream().anyMatch(supertypes::contains))) {
        inSupertype.add(new Holder(t, LOCK + name, null, Holder.Kind.INITIALIZATION));
      }
    }
    // A thread claims a class before it initializes the supertypes, and no frame shows that claim.
    if (inInitializer.size() < namesakes) {
      inInitializer.addAll(inSupertype);
    }
    return new Wait(inInitializer, false);
  }

  private @Nullable String awaitedBy(ThreadState t) {
    Sample sample = samples.get(t);
    return sample == null ? null : sample.awaited();
  }

  private static void addSupertypes(Class<?> type, Set<String> names) {
    Stream.concat(Stream.ofNullable(type.getSuperclass()), Stream.of(type.getInterfaces()))
        .filter(supertype -> names.add(supertype.getName()))
        .forEach(supertype -> addSupertypes(supertype, names));
  }

  private static List<String> initializersOf(ThreadState t) {
    return Stream.of(t.thread.getStackTrace())
        .filter(frame -> frame.getMethodName().equals("<clinit>"))
        .map(StackTraceElement::getClassName)
        .toList();
  }

  /** Returns true if what a thread holds is the initialization of a class. */
  static boolean isInitialization(Holder holder) {
    return holder.kind() == Holder.Kind.INITIALIZATION;
  }

  /** Returns the part of a holder's stack trace that has led to its class's initializer. */
  static StackTraceElement[] stackOfHold(Holder holder, StackTraceElement[] stack) {
    StackTraceElement[] outer =
        Stream.of(stack)
            .dropWhile(
                frame ->
                    !frame.getMethodName().equals("<clinit>")
                        || !Objects.equals(holder.lock(), LOCK + frame.getClassName()))
            .toArray(StackTraceElement[]::new);
    return outer.length == 0 ? stack : outer;
  }
}
