package dev.redflag.explore.worker;

import com.google.gson.Gson;
import dev.redflag.agent.lifecycle.Guarded;
import dev.redflag.agent.lifecycle.OwnThread;
import dev.redflag.agent.output.ExplorationLog;
import dev.redflag.analysis.explore.Reason;
import dev.redflag.analysis.explore.ScheduleFile;
import dev.redflag.analysis.file.WholeFile;
import dev.redflag.analysis.finding.Failure;
import dev.redflag.analysis.finding.Printable;
import dev.redflag.explore.search.Explorer;
import dev.redflag.explore.search.FileReplay;
import dev.redflag.explore.search.Limits;
import dev.redflag.explore.search.SearchResult;
import dev.redflag.explore.search.Subject;
import dev.redflag.explore.worker.Reply.State;
import dev.redflag.repeat.guard.Guard;
import dev.redflag.repeat.guard.GuardModule;
import dev.redflag.repeat.record.Effect;
import dev.redflag.report.json.JsonReport;
import dev.redflag.runtime.race.Races;
import java.io.BufferedReader;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A worker JVM's end of its connection. Callers have the detector's hooks off. */
public final class WorkerChannel {
  private static final long PROGRESS_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

  private final WorkerDirectory directory;
  private final ExplorationLog log;
  private final Explorer explorer;
  private final Gson gson = new Gson();

  /** Guarded by itself. */
  private final Deque<String> lines = new ArrayDeque<>();

  private boolean hasProperties;
  private long lastProgress;
  private boolean wasAnalyzing;
  private int races;

  /** Starts to receive requests. The JVM halts when the JVM that has started it ends. */
  public WorkerChannel(Path directory, ExplorationLog log, Explorer explorer) {
    this.directory = new WorkerDirectory(directory);
    this.log = log;
    this.explorer = explorer;
    OwnThread.start("Redflag worker input", new Guarded(this::receive));
  }

  public WorkerDirectory directory() {
    return directory;
  }

  private void receive() {
    try (BufferedReader in =
        new BufferedReader(
            new InputStreamReader(
                new FileInputStream(FileDescriptor.in), StandardCharsets.UTF_8))) {
      for (String line = in.readLine(); line != null; line = in.readLine()) {
        synchronized (lines) {
          lines.add(line);
          lines.notifyAll();
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } finally {
      ProcessHandle.current().descendants().forEach(ProcessHandle::destroyForcibly);
      directory.delete();
      Runtime.getRuntime().halt(0);
    }
  }

  /** Waits for the next request. The system properties of the other JVM precede the first one. */
  public Request next() {
    if (!hasProperties) {
      hasProperties = true;
      directory.arguments().toFile().delete();
      Map<?, ?> properties = gson.fromJson(nextLine(), Map.class);
      System.getProperties().putAll(properties);
    }
    return gson.fromJson(nextLine(), Request.class);
  }

  private String nextLine() {
    synchronized (lines) {
      while (lines.isEmpty()) {
        try {
          lines.wait();
        } catch (InterruptedException e) {
          // A test has interrupted its own thread.
        }
      }
      return lines.remove();
    }
  }

  /** Runs the search or the replay of a request, and answers it. */
  public void serve(Request request, Subject subject) throws IOException {
    SearchResult start = SearchResult.notExplored(subject.name(), Reason.NONE_ENDED_IN_TIME);
    reply(request, State.RUNNING, start, null);
    Limits limits = request.limits();
    if (limits != null) {
      reply(
          request,
          State.DONE,
          explorer.search(subject, limits, result -> progress(request, result)),
          null);
    } else {
      ScheduleFile file = ScheduleFile.read(Path.of(String.valueOf(request.schedule())));
      reply(
          request,
          State.DONE,
          start,
          new FileReplay(subject, file)
              .run(request.mayRunTwice(), false, Limits.ANALYSIS_MILLIS / 2)
              .failure());
    }
  }

  /** Answers a request whose test cannot be reached. */
  public void refuse(Request request, State why, String test, Reason reason) {
    reply(request, why, SearchResult.notExplored(test, reason), null);
  }

  private void progress(Request request, SearchResult result) {
    boolean due =
        System.nanoTime() - lastProgress > PROGRESS_NANOS || result.test().schedules() == 1;
    if (due || result.analyzing() || wasAnalyzing) {
      reply(request, State.RUNNING, result, null);
    }
    wasAnalyzing = result.analyzing();
  }

  private void reply(
      Request request, State state, SearchResult result, @Nullable Failure replayed) {
    try {
      Guard guard = GuardModule.guard();
      Effect refused = guard == null ? null : guard.refusalAfter(0);
      int now = Races.tallies().size();
      if (state != State.RUNNING || now != races || refused != null) {
        races = now;
        JsonReport.write(log.report(), directory.report());
      }

      Reply reply =
          refused == null
              ? new Reply(request.number(), state, result, replayed, races)
              : new Reply(
                  request.number(),
                  State.DONE,
                  SearchResult.notExplored(result.test().test(), Reason.of(refused.clause())),
                  null,
                  races,
                  refused);
      WholeFile.write(
          directory.reply(), out -> out.write(Printable.wellFormed(gson.toJson(reply))));
      lastProgress = System.nanoTime();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
