package dev.redflag.repeat.record;

import dev.redflag.agent.output.RunNotices;
import dev.redflag.analysis.file.Directories;
import dev.redflag.analysis.run.Notice;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The file in which one JVM logs its tests. Each line has a kind, a subject and a value, separated
 * by tabs. It is written at once, so that it survives a kill.
 */
public final class TestLog {
  private static final String PREFIX = "deep-";
  private static final String SUFFIX = ".txt";

  /** What a line says about its subject. */
  public enum Kind {
    /** The framework, the engine and the outermost container through which the test was reached. */
    ORIGIN,
    /** The test's runner cannot be made to skip it. */
    UNSKIPPABLE,
    /** No launcher can select exactly this test. */
    UNSELECTABLE,
    /** Only the test's own engine can run it. */
    OTHER_ENGINE,
    /** The subject is a number for these settings of the framework, which the value has as JSON. */
    SETTINGS,
    /** The test has run with the settings of this number. */
    CONFIGURED,
    /**
     * The test, container or set-up method with this id has run with the settings of the subject.
     */
    SELECTED,
    /**
     * The class sets up other classes of TestNG. The value has the number of its settings, and the
     * id of its method if that serves the whole suite.
     */
    SUITE_SET_UP,
    /** The class tears down other classes of TestNG. The value is as for its set-up. */
    SUITE_TEAR_DOWN,
    /** The test has passed. The value has its milliseconds, and those of the set-up before it. */
    PASSED,
    /** The test or the class has failed. The value may have the exception. */
    FAILED,
    /** The test or the class has skipped itself. */
    ABORTED,
    /** Both twins have run an invocation of the test to its end. */
    FINISHED_AS_TWINS,
    /** An invocation of the test did not run in two threads at once, for this reason. */
    NOT_TWINNED,
    /** The test or the class has thrown this exception under twins. */
    UNFINISHED,
    /** The test or the class has thrown this exception after a rehearsal. */
    FAILED_AFTER_REHEARSAL,
    /** The test has used a second thread, in which main code has entered these marks. */
    CONCURRENT,
    /** The test has used a second thread. */
    THREADED,
    /** Two threads of the test have shared a class of the project. */
    SHARING,
    /** The test, or the set-up of the class, used this port of another process. */
    SERVER,
    /** The test, or the set-up of the class, wrote to this host. */
    HOST,
    /** The test, or the set-up of the class, started this program. */
    PROCESS,
    /** The test, or the set-up of the class, changed this file of the user. */
    FILE,
    /** The test, or the set-up of the class, ran unknown native code through this class. */
    NATIVE,
    /** The heap has run out during the test. */
    FULL_HEAP,
    /** The test depends on the test in the value. */
    PREREQUISITE,

    /** The test has called this method of main code, which wrote to a database. */
    WRITER,
    /** The test or its set-up has entered the methods with these {@linkplain MethodMarks marks}. */
    ENTERED,
    /**
     * The class holds a concurrent or synchronized collection, and its methods have these marks.
     */
    HOLDER,
    /** The class of main code extends the class in the value, which is not one of the JDK. */
    SUBCLASS,
    /** The directory or jar holds main code of the project. */
    CODE,
    /** The directory or jar holds test code of the project. */
    TEST_CODE,
    /** The next pass of the JVM begins. The value has the ids of the findings so far. */
    NEXT_PASS,
    /** The test or the class took too long, and was stopped at the line in the value. */
    STOPPED
  }

  /** One line of the log of a JVM. */
  public record Line(String jvm, Kind kind, String subject, String value) {
    /** Returns the effect that this line reports, if it reports one. */
    public @Nullable Effect effect() {
      return switch (kind) {
        case SERVER, HOST, PROCESS, FILE, NATIVE ->
            new Effect(Effect.Kind.valueOf(kind.name()), value);
        default -> null;
      };
    }

    /** Returns the words of the value as numbers. */
    public List<Integer> numbers() {
      return value.isEmpty()
          ? List.of()
          : Stream.of(value.split(" ", -1)).map(Integer::valueOf).toList();
    }
  }

  /** Names this JVM. Two JVMs of one build may have the same process id. */
  public final String jvm =
      Long.toString(System.currentTimeMillis()) + '-' + ProcessHandle.current().pid();

  private final @Nullable Path directory;
  private final Set<Object> written = new HashSet<>();

  /** Creates a log, which discards its lines if it has no directory. */
  public TestLog(@Nullable Path directory) {
    this.directory = directory;
  }

  /** Adds a line, unless this method has added an equal one before. */
  public synchronized void addOnce(Kind kind, String subject, String value) {
    if (written.add(List.of(kind, subject, value))) {
      add(kind, subject, value);
    }
  }

  public synchronized void add(Kind kind, String subject, String value) {
    if (directory == null) {
      return;
    }
    String line = kind.name() + '\t' + subject + '\t' + value.replaceAll("\\p{Cntrl}", " ") + '\n';
    // A channel would be closed by the interrupt of a test's thread.
    try (OutputStream out =
        new FileOutputStream(directory.resolve(PREFIX + jvm + SUFFIX).toFile(), true)) {
      out.write(line.getBytes(StandardCharsets.UTF_8));
    } catch (IOException e) {
      RunNotices.add(Notice.Kind.INCOMPLETE, "a JVM could not log its tests (" + e + ").");
    }
  }

  /** Begins the lines of the next pass, which may repeat earlier ones. */
  public synchronized void addNextPass(List<String> findingIds) {
    written.clear();
    add(Kind.NEXT_PASS, "", String.join(" ", findingIds));
  }

  public void addEffect(String test, Effect effect) {
    addOnce(Kind.valueOf(effect.kind().name()), TestPlan.keyOf(test), effect.target());
  }

  /**
   * Reads the complete lines of all logs in a directory, in the order in which the JVMs started.
   */
  public static List<Line> readAll(Path directory) throws IOException {
    List<Line> lines = new ArrayList<>();
    for (Path file : new TreeSet<>(Directories.list(directory, PREFIX + '*' + SUFFIX))) {
      String name = String.valueOf(file.getFileName());
      String jvm = name.substring(PREFIX.length(), name.length() - SUFFIX.length());
      String text = new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
      for (String line : text.substring(0, text.lastIndexOf('\n') + 1).lines().toList()) {
        String[] parts = line.split("\t", 3);
        lines.add(new Line(jvm, Kind.valueOf(parts[0]), parts[1], parts[2]));
      }
    }
    return lines;
  }
}
