package dev.redflag.cli.replay;

import dev.redflag.cli.status.CommandException;
import dev.redflag.cli.status.ExitStatus;
import dev.redflag.text.Line;
import dev.redflag.text.LineReader;
import dev.redflag.text.SizeLimit;
import dev.redflag.text.TextException;
import dev.redflag.trace.binary.BinaryTraceReader;
import dev.redflag.trace.event.EventSink;
import dev.redflag.trace.event.Names;
import dev.redflag.trace.event.TraceException;
import dev.redflag.trace.std.StdReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;

/** A trace's file, of either format, told apart by its first bytes. */
final class TraceInput {
  /** Bytes of a file that are looked at to tell whether it is a text. */
  private static final int LOOKED_AT = 512;

  private final Path file;

  /**
   * Takes a file.
   *
   * @throws CommandException where there is none
   */
  TraceInput(Path file) throws CommandException {
    this.file = file;
    if (!Files.isReadable(file) || Files.isDirectory(file)) {
      throw CommandException.usage("cannot read the trace '" + file + "'; check its path");
    }
  }

  /**
   * Hands every event to {@code sink}.
   *
   * @throws CommandException where the trace is damaged, after the events before the damage
   */
  void read(Names names, EventSink sink) throws CommandException, IOException {
    if (Files.isRegularFile(file) && Files.size(file) == 0) {
      throw new CommandException(
          ExitStatus.CORRUPT,
          "'" + file + "' is empty: its run was killed before it wrote an event; record it again");
    }
    boolean binary = BinaryTraceReader.isBinary(file);
    if (!binary && !isText()) {
      throw new CommandException(
          ExitStatus.CORRUPT,
          "'" + file + "' is not a trace; name a file that redflag run --record wrote");
    }
    try (InputStream in = Files.newInputStream(file)) {
      if (binary) {
        BinaryTraceReader.read(in, names, sink);
      } else {
        StdReader.read(LineReader.of(file.toString(), in, SizeLimit.NONE), names, sink);
        if (names.threads() == 0) {
          throw new CommandException(ExitStatus.CORRUPT, "'" + file + "' contains no events");
        }
      }
    } catch (TextException e) {
      throw new CommandException(ExitStatus.CORRUPT, e.getMessage());
    } catch (TraceException e) {
      throw new CommandException(ExitStatus.CORRUPT, "'" + file + "': " + clause(e));
    }
  }

  /** Whether a file begins as a text does. */
  private boolean isText() throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      InputStream start = new ByteArrayInputStream(in.readNBytes(LOOKED_AT));
      LineReader lines = LineReader.of(file.toString(), start, SizeLimit.NONE);
      for (Line line = lines.next(); line != null; line = lines.next()) {
        if (line.raw().chars().anyMatch(c -> c < ' ' && c != '\t' && c != '\f' && c != 0x1A)) {
          return false;
        }
      }
      return true;
    } catch (TextException e) {
      return false;
    }
  }

  /** The sentence of an exception, without its full stop. */
  static String clause(TraceException e) {
    String sentence = e.getMessage();
    return sentence.endsWith(".") ? sentence.substring(0, sentence.length() - 1) : sentence;
  }
}
