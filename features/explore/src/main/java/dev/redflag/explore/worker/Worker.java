package dev.redflag.explore.worker;

import com.google.gson.Gson;
import dev.redflag.agent.options.Option;
import dev.redflag.agent.output.RunNotices;
import dev.redflag.analysis.explore.ExploredTest;
import dev.redflag.analysis.explore.Reason;
import dev.redflag.analysis.file.ProcessTree;
import dev.redflag.analysis.finding.Failure;
import dev.redflag.analysis.finding.Printable;
import dev.redflag.analysis.run.Notice;
import dev.redflag.analysis.run.Run;
import dev.redflag.explore.search.Limits;
import dev.redflag.explore.search.SearchResult;
import dev.redflag.report.json.JsonInput;
import dev.redflag.runtime.memory.Memory;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A worker JVM, seen from the JVM that has started it. This class starts no thread and trusts the
 * worker with no deadline. Callers have the detector's hooks off.
 */
public final class Worker implements OtherJvm {
  /** The reason for a test that a worker has not reached in time. */
  private static final Reason SET_UP_TOO_LONG =
      Reason.of("its set-up took more than two minutes in a worker JVM");

  /** The exit status of a worker in which Redflag has failed. */
  public static final int INTERNAL_ERROR = 70;

  /** A process that was killed, or has crashed, ends with this status plus the signal. */
  private static final int SIGNALLED = 128;

  /** The time for a worker to start and to run the set-up of a test class. */
  private static final long START_MILLIS = 120_000;

  /** The time by which a search may exceed its limit before its worker is killed. */
  private static final long GRACE_MILLIS = 1_700;

  private static final long POLL_MILLIS = 5;
  private static final long KILL_SECONDS = 5;
  private static final int MAX_LOG_BYTES = 400;

  private final WorkerDirectory directory;
  private final Process process;
  private final Consumer<Run> reports;
  private final Supervisor supervisor;
  private final Gson gson = new Gson();

  /** Whether a worker that is killed breaks the run, as in a step of a deep search. */
  private boolean mustSurvive;

  private int requests;

  private int lastFindings;
  private volatile boolean isClosed;

  Worker(WorkerDirectory directory, Process process, Consumer<Run> reports, Supervisor supervisor) {
    this.supervisor = supervisor;
    this.directory = directory;
    this.process = process;
    this.reports = reports;
  }

  /**
   * Starts a worker.
   *
   * @param reports receives the worker's findings and notices so far
   */
  public static Worker start(WorkerCommand command, Consumer<Run> reports) throws IOException {
    return start(command, reports, Supervisor.NONE);
  }

  /** Starts a worker whose requests end when the supervisor is overdue. */
  public static Worker start(WorkerCommand command, Consumer<Run> reports, Supervisor supervisor)
      throws IOException {
    WorkerDirectory directory = new WorkerDirectory(Files.createTempDirectory("redflag-worker-"));
    try {
      Worker worker =
          new Worker(directory, command.prepare(directory).start(), reports, supervisor);
      worker.mustSurvive = command.options().containsKey(Option.DEEP);
      worker.send(command.allProperties());
      return worker;
    } catch (IOException e) {
      directory.delete();
      throw e;
    }
  }

  @Override
  public Reply search(Target target, Limits limits) throws IOException {
    return ask(new Request(++requests, target, limits, null, false), target.test().name());
  }

  @Override
  public SearchResult searchProgram(Limits limits) throws IOException {
    return ask(new Request(++requests, null, limits, null, false), "the program").search();
  }

  @Override
  public @Nullable Failure replay(@Nullable Target target, String schedule, boolean mayRunTwice)
      throws IOException {
    Files.writeString(directory.schedule(), schedule);
    return ask(
            new Request(++requests, target, null, directory.schedule().toString(), mayRunTwice), "")
        .replayed();
  }

  private void send(Object message) {
    try {
      process
          .getOutputStream()
          .write(
              (Printable.wellFormed(gson.toJson(message)) + "\n").getBytes(StandardCharsets.UTF_8));
      process.getOutputStream().flush();
    } catch (IOException ended) {
      // The wait for a reply reports how the worker has ended.
    }
  }

  /** When this JVM ends, another thread closes the worker. That is no fault of the search. */
  private Reply ask(Request request, String name) throws IOException {
    send(request);
    try {
      return awaitReply(request, name);
    } catch (IOException e) {
      if (!isClosed) {
        throw e;
      }
      SearchResult result =
          SearchResult.notExplored(name, Reason.of("the run ended during its search"));
      return new Reply(request.number(), Reply.State.DONE, result, null, 0);
    }
  }

  private Reply awaitReply(Request request, String name) throws IOException {
    Reply last = null;
    long deadline = after(START_MILLIS);
    boolean alive = true;
    while (alive && System.nanoTime() - deadline < 0 && !supervisor.isOverdue()) {
      supervisor.onWait();
      alive = pause();
      Reply reply = readReply(request.number());
      if (reply != null && reply.state() != Reply.State.RUNNING) {
        return reply;
      }
      deadline = reply == null ? deadline : after(allowance(request, reply));
      last = reply == null ? last : reply;
      if (reply != null) {
        supervisor.onSchedules(reply.search().test().schedules());
      }
    }
    if (alive && supervisor.isOverdue()) {
      SearchResult result =
          last == null ? SearchResult.notExplored(name, Reason.OUT_OF_TIME) : last.search();
      ExploredTest test = result.test().stoppedBy(result.test().stopped(), Reason.OUT_OF_TIME);
      return new Reply(request.number(), Reply.State.DONE, result.endedWith(test, false), null, 0);
    }
    Reason why =
        alive
            ? null
            : new Reason(
                Reason.Cause.WORKER_DIED,
                "its JVM ended with status " + process.exitValue() + endOfLog());
    SearchResult result = unfinished(name, last, request, why);
    if (!alive
        && !isClosed
        && (process.exitValue() == INTERNAL_ERROR
            || (mustSurvive && process.exitValue() > SIGNALLED))) {
      RunNotices.add(Notice.Kind.INCOMPLETE, "an exploration failed: " + why + ".");
    } else if (!alive && result.test().isExplored()) {
      RunNotices.add(Notice.Kind.WARNING, "a search of " + name + " was cut off: " + why + ".");
    }
    Reply.State state = (alive && last == null) ? Reply.State.SET_UP_FAILED : Reply.State.DONE;
    return new Reply(request.number(), state, result, null, 0);
  }

  private static SearchResult unfinished(
      String name, @Nullable Reply last, Request request, @Nullable Reason why) {
    if (last == null) {

      return SearchResult.notExplored(name, why == null ? SET_UP_TOO_LONG : why);
    }
    ExploredTest test = last.search().test();
    if (why == null && request.limits() != null && !last.search().analyzing()) {
      long millis = Math.max(test.millis(), request.limits().millis());
      test =
          test.followedBy(
              new ExploredTest(
                  name,
                  0,
                  0,
                  0,
                  millis - test.millis(),
                  test.stopped(),
                  test.reason(),
                  null,
                  null));
    }
    boolean keepsReason = why == null && !test.isExplored();
    return last.search()
        .endedWith(
            keepsReason
                ? test
                : test.stoppedBy(
                    test.stopped(), why == null ? Reason.of("its last schedule did not end") : why),
            why != null && test.isExplored());
  }

  /** Returns the time until the reply after this one is overdue. */
  private static long allowance(Request request, Reply reply) {
    Limits limits = request.limits();
    if (limits == null || reply.search().analyzing()) {
      return Limits.ANALYSIS_MILLIS + GRACE_MILLIS;
    }
    return GRACE_MILLIS
        + (limits.millis() == 0
            ? Limits.SCHEDULE_MILLIS + GRACE_MILLIS
            : limits.millis() - reply.search().test().millis());
  }

  private static long after(long millis) {
    return System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
  }

  /** Waits briefly, and returns true if the worker was alive before. */
  private boolean pause() {
    boolean alive = process.isAlive();
    Memory.U.park(false, TimeUnit.MILLISECONDS.toNanos(POLL_MILLIS));
    return alive;
  }

  /** Returns the worker's reply to a request if there is a new one. */
  private @Nullable Reply readReply(int request) throws IOException {
    Path taken = directory.reply().resolveSibling("taken.json");
    if (!directory.reply().toFile().exists()) {
      return null;
    }
    Files.move(directory.reply(), taken, StandardCopyOption.ATOMIC_MOVE);
    Reply reply;
    try (Reader in =
        new InputStreamReader(new FileInputStream(taken.toFile()), StandardCharsets.UTF_8)) {
      reply = gson.fromJson(in, Reply.class);
    }
    if (reply.state() != Reply.State.RUNNING || reply.findings() != lastFindings) {
      lastFindings = reply.findings();
      reports.accept(JsonInput.read(directory.report()));
    }
    return reply.request() == request ? reply : null;
  }

  private String endOfLog() throws IOException {
    try (InputStream in = new FileInputStream(directory.log().toFile())) {
      in.skipNBytes(Math.max(0, directory.log().toFile().length() - MAX_LOG_BYTES));
      String text =
          new String(in.readAllBytes(), Charset.defaultCharset()).strip().replaceAll("\\s+", " ");
      return text.isEmpty() ? "" : " (" + text + ")";
    }
  }

  /** Kills the worker and the processes that it has started, and deletes its files. */
  @Override
  public void close() {
    isClosed = true;
    ProcessTree.kill(process.toHandle());
    for (long end = after(KILL_SECONDS * 1_000); pause() && System.nanoTime() - end < 0; ) {
      // Its ports and files are free only when it has ended.
    }
    directory.delete();
  }
}
