package dev.redflag.explore.search;

import dev.redflag.agent.options.ExploreOptions;
import dev.redflag.agent.options.Option;
import dev.redflag.agent.options.OptionException;
import dev.redflag.agent.options.Options;
import dev.redflag.analysis.suppress.SuppressionException;
import dev.redflag.analysis.suppress.Suppressions;
import dev.redflag.explore.runtime.model.Point;
import dev.redflag.explore.runtime.model.Points;
import dev.redflag.explore.runtime.model.ProgramThread;
import dev.redflag.explore.runtime.schedule.Ending;
import dev.redflag.explore.runtime.schedule.Outcome;
import dev.redflag.explore.runtime.schedule.Roster;
import dev.redflag.explore.runtime.schedule.Scheduler;
import dev.redflag.explore.runtime.schedule.Settings;
import dev.redflag.explore.runtime.strategy.Strategy;
import dev.redflag.runtime.mode.replay.Operation;
import dev.redflag.runtime.thread.ThreadState;
import dev.redflag.runtime.thread.Threads;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.IntFunction;

/**
 * A subject whose threads are scripts, which the real scheduler interleaves in the calling thread.
 * In a script, {@code r} reads a counter, {@code w} writes what was read plus one, {@code i}
 * increments it atomically, {@code s} spins until it is positive, and {@code x} uses another
 * variable. A lost update fails.
 */
public final class ScriptedSubject implements Subject {
  public static final String NAME = "a.ShopTest#sells";

  private final List<String> scripts;
  private IntFunction<Ending> endings = run -> null;
  private int runs;

  public ScriptedSubject(String... scripts) {
    this.scripts = List.of(scripts);
  }

  /** Replaces the ending of each run, counted from 1, for which the function returns one. */
  public ScriptedSubject ending(IntFunction<Ending> byRun) {
    endings = byRun;
    return this;
  }

  public static Limits limits(int schedules, boolean exact, long millis) {
    return new Limits(schedules, exact, 0, millis, 1, true, Limits.Earlier.NONE, Set.of(), null);
  }

  public static Ending thrown(String message) {
    Throwable error = new AssertionError(message);
    error.setStackTrace(
        new StackTraceElement[] {new StackTraceElement("a.Shop", message, "Shop.java", 9)});
    return new Ending.Thrown(Roster.ROOT, error);
  }

  /** Searches the schedules, as a new worker would. */
  public SearchResult search(Limits limits, Path directory) {
    ThreadState state = Threads.current();
    boolean outer = state.enterRuntime();
    try {
      ExploreOptions options =
          Options.of(Map.of(Option.SCHEDULE_DIR, directory.toString())).explore();
      return new Explorer(options, Suppressions.read(List.of()), List::of)
          .search(this, limits, soFar -> {});
    } catch (OptionException | SuppressionException e) {
      throw new AssertionError(e);
    } finally {
      state.inRuntime = outer;
    }
  }

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public boolean isProgram() {
    return false;
  }

  @Override
  public List<String> output() {
    return List.of();
  }

  @Override
  public Outcome run(Settings settings, Strategy strategy) {
    Scheduler scheduler = new Scheduler(settings, strategy);
    ProgramThread main = new ProgramThread(new Thread(() -> {}, "main"));
    scheduler.addRoot(main);
    for (int i = 1; i < scripts.size(); i++) {
      scheduler.addChild(main, new ProgramThread(new Thread(() -> {}, "other" + i)));
    }
    boolean lost =
        interpret(scheduler, main) != String.join("", scripts).replaceAll("[rsx]", "").length();
    scheduler
        .referee()
        .end(
            Objects.requireNonNullElse(
                endings.apply(++runs), lost ? thrown("lost") : new Ending.Passed()));
    return scheduler.outcome();
  }

  private int interpret(Scheduler scheduler, ProgramThread main) {
    int counter = 0;
    int[] next = new int[scripts.size()];
    int[] read = new int[scripts.size()];
    for (ProgramThread thread = main;
        thread != null;
        thread = scheduler.living().isEmpty() ? null : scheduler.dispatch()) {
      String script = scripts.get(thread.index);
      int position = next[thread.index]++;
      switch (position == 0 ? 'x' : script.charAt(position - 1)) {
        case 'r' -> read[thread.index] = counter;
        case 'w' -> counter = read[thread.index] + 1;
        case 'i' -> counter++;
        case 's' -> {
          if (counter == 0) {
            position--;
            next[thread.index]--;
          }
        }
        default -> {}
      }
      if (position == script.length()) {
        scheduler.remove(thread);
      } else {
        char code = script.charAt(position);
        thread.point =
            Points.of(
                Point.text(
                        (code == 'r' || code == 's') ? Operation.READ : Operation.WRITE,
                        code == 'x' ? "a.Shop.log" : "a.Shop.sold",
                        "a.Shop.sell(Shop.java:" + (position + 1) + ")")
                    + ";p");
        scheduler.arrive(thread, thread.point.operation, thread.point.subject, null);
      }
    }
    return counter;
  }
}
