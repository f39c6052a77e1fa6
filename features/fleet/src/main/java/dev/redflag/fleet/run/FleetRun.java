package dev.redflag.fleet.run;

import dev.redflag.fleet.Assignment;
import dev.redflag.fleet.ClassDigests;
import dev.redflag.fleet.StoreAddress;
import dev.redflag.fleet.StoreException;
import dev.redflag.fleet.Version;
import dev.redflag.fleet.store.Fleet;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** One run of a command, which gets its task from a store and saves its result there. */
@NullMarked
public final class FleetRun {
  /** The environment variable for the store's timeout, in milliseconds. */
  public static final String PATIENCE = "REDFLAG_STORE_PATIENCE";

  /** The environment variable for the directory of results that await upload. */
  public static final String SPOOL = "REDFLAG_SPOOL";

  private static final long DEFAULT_TIMEOUT_MILLIS = 1_000;

  private final StoreAddress address;
  private final List<String> command;
  private final Function<String, @Nullable String> environment;
  private final PrintStream err;

  /**
   * Prepares a run.
   *
   * @param environment looks up environment variables
   * @param err receives the messages for the user
   */
  public FleetRun(
      StoreAddress address,
      List<String> command,
      Function<String, @Nullable String> environment,
      PrintStream err) {
    this.address = address;
    this.command = command;
    this.environment = environment;
    this.err = err;
  }

  /**
   * Runs the command, and returns the launcher's exit status.
   *
   * @param name the program's name in the store, or null to derive it from the command
   * @throws StoreException on a usage error. An unavailable store does not prevent the run.
   */
  public <E extends Exception> int run(@Nullable String name, Launcher<E> launcher)
      throws E, StoreException, IOException, InterruptedException {
    JavaCommand java = JavaCommand.of(command, environment.apply("CLASSPATH"));
    String program = programName(name, java);
    Fleet fleet = new Fleet(address, program, spoolDirectory());
    fleet.approach();
    Version version =
        Version.of(program, java == null ? Map.of() : ClassDigests.of(java.classPath()));
    Assignment assignment =
        fleet.ask(version, timeoutMillis(environment.apply(PATIENCE), millisSinceProcessStart()));
    if (fleet.isDamaged()) { // Report this now, so that the user can fix it during the run.
      err.println(
          "redflag: " + fleet.trouble() + ". The run continues, and its report is saved locally.");
    }
    Path classLog =
        java != null && mayNeedPairs(assignment)
            ? Files.createTempFile("redflag-loaded-", ".log")
            : null;
    try {
      Task task = new Task(assignment, version);
      int status = task.run(launcher, LoadedClasses.withLogging(command, classLog));
      task.report().ifPresent(fleet::tell);
      if (java != null && needsPairs(assignment, fleet, version)) {
        new PairUpload(fleet, version, LoadedClasses.read(classLog), err).run(command.get(0), java);
      }
      if (fleet.trouble() != null && (!fleet.isDamaged() || fleet.isLost())) {
        err.println("redflag: " + fleet.trouble() + "; " + fleet.remedy() + ".");
      }
      return status;
    } finally {
      if (classLog != null) {
        Files.deleteIfExists(classLog);
      }
    }
  }

  private String programName(@Nullable String name, @Nullable JavaCommand java)
      throws StoreException {
    if (name != null) {
      if (name.isBlank()) {
        throw StoreException.wrongUse("option 'program' is empty; give a name, or leave it out");
      }
      return name;
    }
    if (java == null) {
      throw StoreException.wrongUse(
          JavaCommand.isJava(command.get(0))
              ? "no main class or jar was found in the java command; --program NAME names it in"
                  + " the store"
              : "a command other than java needs a name in the store; give --program");
    }
    return java.program();
  }

  /** Whether the static analysis may have to follow the run. */
  private static boolean mayNeedPairs(Assignment assignment) {
    return assignment instanceof Assignment.Idle
        || (assignment instanceof Assignment.Chase chase && chase.needsPairs());
  }

  private static boolean needsPairs(Assignment assignment, Fleet fleet, Version version) {
    if (assignment instanceof Assignment.Idle idle) {
      return idle.needsPairs() || fleet.lacksPairs(version);
    }
    return assignment instanceof Assignment.Chase chase && chase.needsPairs();
  }

  /**
   * Returns how long the store may take to answer. The default is at least the launcher's own
   * startup time, because on a busy machine a late answer says nothing about the store.
   *
   * @param setting the value of {@link #PATIENCE}
   */
  static long timeoutMillis(@Nullable String setting, long startupMillis) throws StoreException {
    if (setting == null) {
      return Math.max(DEFAULT_TIMEOUT_MILLIS, startupMillis);
    }
    long millis;
    try {
      millis = Long.parseLong(setting);
    } catch (NumberFormatException e) {
      millis = -1;
    }
    if (millis < 0) {
      throw StoreException.wrongUse(PATIENCE + " is '" + setting + "', but must be milliseconds");
    }
    return millis;
  }

  private static long millisSinceProcessStart() {
    return ProcessHandle.current()
        .info()
        .startInstant()
        .map(start -> Duration.between(start, Instant.now()).toMillis())
        .orElse(0L);
  }

  private Path spoolDirectory() {
    String directory = environment.apply(SPOOL);
    return directory != null
        ? Path.of(directory)
        : Path.of(System.getProperty("user.home"), ".cache", "redflag", "fleet");
  }
}
