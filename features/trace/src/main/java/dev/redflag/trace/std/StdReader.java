package dev.redflag.trace.std;

import dev.redflag.runtime.sync.EdgeKind;
import dev.redflag.text.Blanks;
import dev.redflag.text.Line;
import dev.redflag.text.LineReader;
import dev.redflag.text.SizeLimit;
import dev.redflag.text.Spelling;
import dev.redflag.trace.event.Event;
import dev.redflag.trace.event.EventSink;
import dev.redflag.trace.event.Names;
import dev.redflag.trace.event.Names.SiteName;
import dev.redflag.trace.event.Names.TracedObject;
import dev.redflag.trace.event.Trace;
import dev.redflag.trace.event.TraceException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Reads STD: one event a line, {@code THREAD|OP(ARG)|LOC}, with no header. Operations are {@code r
 * w acq rel fork join begin end}; variables, locks and threads are separate name spaces. RAPID's
 * {@code begin} and {@code end} without an argument are accepted, and its {@code req} and {@code
 * branch}, which order nothing, are skipped, as are blank lines and comments.
 *
 * <p>Taken as they come: a {@code begin} before the thread's {@code fork}, repeated {@code begin}s,
 * events after {@code end}, and the inner acquires and releases of a re-entrant lock, which are
 * left out. A line that is not of the format, or that breaks a lock's rules, ends the reading with
 * a message that names the line and how to mend it.
 */
public final class StdReader {
  /** Chars of a line that a sentence shows. */
  private static final int SHOWN = 60;

  private static final List<String> OPERATIONS =
      List.of("r", "w", "acq", "rel", "fork", "join", "begin", "end");
  private static final List<String> WITHOUT_ARGUMENT = List.of("begin", "end", "branch");

  private final Names names;
  private final EventSink sink;
  private final Map<String, Integer> threads = new HashMap<>();
  private final Map<String, Integer> variables = new HashMap<>();
  private final Map<String, Integer> locks = new HashMap<>();
  private final Map<Integer, Integer> sites = new HashMap<>();

  /** Who holds a lock, by its number. */
  private final Map<Integer, Hold> holds = new HashMap<>();

  private long line;

  /** A thread that holds a lock, and how often it took it. */
  private static final class Hold {
    final String thread;
    int depth = 1;

    Hold(String thread) {
      this.thread = thread;
    }
  }

  private StdReader(Names names, EventSink sink) {
    this.names = names;
    this.sink = sink;
  }

  /** Reads a file whole. */
  public static Trace read(Path file) throws IOException {
    try (LineReader in = LineReader.open(file, SizeLimit.NONE)) {
      return read(in);
    }
  }

  /** Reads a text whole. */
  public static Trace read(String text) throws IOException {
    return read(LineReader.of("trace", text));
  }

  private static Trace read(LineReader in) throws IOException {
    Names names = new Names();
    List<Event> events = new ArrayList<>();
    read(in, names, events::add);
    return new Trace(names, events);
  }

  /** Hands every event to {@code sink} as it is read; fills {@code names} on the way. */
  public static void read(LineReader in, Names names, EventSink sink) throws IOException {
    StdReader reader = new StdReader(names, sink);
    for (Line line = in.nextNonBlank(); line != null; line = in.nextNonBlank()) {
      reader.line = line.number();
      String text = Blanks.strip(line.raw());
      if (!isComment(text)) {
        reader.event(text);
      }
    }
  }

  /** A thread's name may start with # too, so such a line is a comment only if it has no bar. */
  private static boolean isComment(String text) {
    return text.startsWith("# ") || (text.startsWith("#") && text.indexOf('|') < 0);
  }

  private void event(String text) throws IOException {
    int afterThread = text.indexOf('|');
    int afterOp = text.lastIndexOf('|');
    String call =
        afterOp > afterThread ? Blanks.strip(text.substring(afterThread + 1, afterOp)) : "";
    int open = call.indexOf('(');
    String op = Blanks.strip(open < 0 ? call : call.substring(0, open)).toLowerCase(Locale.ROOT);
    boolean bare = WITHOUT_ARGUMENT.contains(op);
    if (open < 0 ? !bare : !call.endsWith(")")) {
      throw malformed("is \"" + shown(text) + "\"", "write THREAD|OP(ARG)|LOC");
    }
    String thread = name(text.substring(0, afterThread), "thread");
    String argument = bare ? "" : name(call.substring(open + 1, call.length() - 1), "argument");
    int site = site(Blanks.strip(text.substring(afterOp + 1)));
    Event event = event(thread, op, argument, site);
    if (event != null) {
      sink.accept(event);
    }
  }

  private Event event(String thread, String op, String argument, int site) throws TraceException {
    int t = thread(thread);
    return switch (op) {
      case "r" -> new Event.Access(t, false, variable(argument), 0, site);
      case "w" -> new Event.Access(t, true, variable(argument), 0, site);
      case "acq" -> acquire(thread, t, argument, site);
      case "rel" -> release(thread, t, argument, site);
      case "fork" -> new Event.Fork(t, thread(argument), site);
      case "join" -> new Event.Join(t, thread(argument), site);
      case "begin" -> new Event.Begin(t, site);
      case "end" -> new Event.End(t, site);
      case "req", "branch" -> null;
      default ->
          throw malformed(
              "has the operation \"" + shown(op) + "\"",
              "use one of " + String.join(", ", OPERATIONS) + Spelling.hint(op, OPERATIONS));
    };
  }

  /** An acquire, or null where the thread holds the lock already. */
  private Event acquire(String thread, int t, String lock, int site) throws TraceException {
    int sync = lock(lock);
    Hold hold = holds.get(sync);
    if (hold == null) {
      holds.put(sync, new Hold(thread));
      return new Event.Acquire(t, sync, EdgeKind.EXCLUSIVE_LOCK, site);
    }
    if (!thread.equals(hold.thread)) {
      throw malformed(
          "acquires " + shown(lock) + ", which " + shown(hold.thread) + " holds",
          "let " + shown(hold.thread) + " release it first");
    }
    hold.depth++;
    return null;
  }

  /** A release, or null where the thread goes on holding the lock. */
  private Event release(String thread, int t, String lock, int site) throws TraceException {
    int sync = lock(lock);
    Hold hold = holds.get(sync);
    if (hold == null || !thread.equals(hold.thread)) {
      throw malformed(
          "releases " + shown(lock) + ", which " + shown(thread) + " does not hold",
          "add the acquire before it, or delete the line");
    }
    if (--hold.depth > 0) {
      return null;
    }
    holds.remove(sync);
    return new Event.Release(t, sync, EdgeKind.EXCLUSIVE_LOCK, site);
  }

  private String name(String typed, String what) throws TraceException {
    String text = Blanks.strip(typed);
    if (text.isEmpty()) {
      throw malformed("has no " + what, "write THREAD|OP(ARG)|LOC");
    }
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (Character.isWhitespace(c) || c == '|') {
        throw malformed(
            "has the " + what + " \"" + shown(text) + "\"",
            "use a name without white space or bars");
      }
    }
    return text;
  }

  private int thread(String name) {
    return threads.computeIfAbsent(name, names::addThread);
  }

  private int variable(String name) {
    return variables.computeIfAbsent(name, n -> names.addObject(TracedObject.variable(n)));
  }

  private int lock(String name) {
    return locks.computeIfAbsent(name, names::addSync);
  }

  private int site(String text) throws TraceException {
    try {
      int number = Integer.parseInt(text);
      return sites.computeIfAbsent(number, n -> names.addSite(SiteName.numbered(n)));
    } catch (NumberFormatException e) {
      throw malformed("has the location \"" + shown(text) + "\"", "write a decimal integer");
    }
  }

  /** A text as a sentence can hold it: the file may be of another format altogether. */
  private static String shown(String text) {
    StringBuilder shown = new StringBuilder();
    for (int i = 0; i < text.length() && i < SHOWN; i++) {
      char c = text.charAt(i);
      shown.append(Character.isISOControl(c) || c == '\uFFFD' ? '?' : c);
    }
    return shown.append(text.length() > SHOWN ? "..." : "").toString();
  }

  private TraceException malformed(String what, String mend) {
    return new TraceException("Line " + line + " " + what + ": " + mend + ".");
  }
}
