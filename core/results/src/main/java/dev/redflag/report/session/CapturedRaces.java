package dev.redflag.report.session;

import dev.redflag.analysis.finding.Finding;
import dev.redflag.analysis.finding.Findings;
import dev.redflag.runtime.race.RaceRecord;
import dev.redflag.runtime.race.RaceRecord.AccessRecord;
import dev.redflag.runtime.site.Site;
import dev.redflag.runtime.work.Attribution;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The races that a JVM has captured but not yet reported. If the JVM is killed or crashes, its
 * launcher reads them from this file.
 *
 * <p>The racing thread writes the file, so the format is the cheapest one: a sequence of texts that
 * each end with a zero byte. The file lives only as long as one launch.
 */
@NullMarked
public final class CapturedRaces {
  private static final char END = '\0';
  private static final String ABSENT = "\1";

  /** The innermost frames that are kept of each stack trace. */
  private static final int FRAMES = 16;

  /** Stays open, so that a race costs one system call. Unlike a channel, it ignores interrupts. */
  private final RandomAccessFile file;

  CapturedRaces(Path file) throws IOException {
    this.file = new RandomAccessFile(file.toFile(), "rw");
  }

  /** Appends a result of {@link #encode}. */
  public void append(byte[] race) {
    try {
      file.write(race);
    } catch (IOException e) {
      // The JVM is ending, or writing the findings fails too and is reported.
    }
  }

  /** Forgets all races, because they have been reported. */
  public void clear() {
    try {
      file.setLength(0);
    } catch (IOException e) {
      // The launcher ignores captured races that were also reported.
    }
  }

  /** Closes the file. Later calls of the other methods have no effect. */
  public void close() {
    try {
      file.close();
    } catch (IOException e) {
      // Nothing is buffered, so nothing is lost.
    }
  }

  /** Returns a race as the file holds it. */
  public static byte[] encode(RaceRecord race) {
    StringBuilder out = new StringBuilder(8_192);
    put(out, race.detector(), race.kind().name(), race.variable(), race.index(), race.proved());
    put(out, race.level(), race.accuracy(), race.caught());
    putAccess(out, race.current());
    putAccess(out, race.earlier());
    put(out, race.doubt());
    return out.toString().getBytes(StandardCharsets.UTF_8);
  }

  private static void putAccess(StringBuilder out, AccessRecord access) {
    Site site = access.site();
    put(out, access.write(), site != null);
    if (site != null) {
      put(out, site.className(), site.method(), site.file(), site.line(), site.index());
      put(out, site.fieldOwner(), site.field(), site.descriptor(), site.isStatic(), site.shape());
    }
    put(out, access.thread());
    putStack(out, access.threadCreation());
    putStack(out, access.stack());
    String[] locks = access.locks();
    put(out, access.wholeStack(), locks == null ? -1 : locks.length);
    if (locks != null) {
      put(out, (Object[]) locks);
    }
    put(out, access.operation(), access.synchronization(), access.value(), access.replaced());
  }

  private static void putStack(StringBuilder out, StackTraceElement[] stack) {
    int length = Math.min(stack.length, FRAMES);
    put(out, length);
    for (int i = 0; i < length; i++) {
      StackTraceElement frame = stack[i];
      put(out, frame.getClassName(), frame.getMethodName(), frame.getFileName());
      out.append(frame.getLineNumber()).append(END);
    }
  }

  private static void put(StringBuilder out, @Nullable Object... values) {
    for (Object value : values) {
      out.append(value == null ? ABSENT : value.toString().replace(END, ' ')).append(END);
    }
  }

  /** Returns the findings of all complete races in the file, without contexts and suppressions. */
  static List<Finding> read(Path file) throws IOException {
    String text;
    try {
      text = new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
    } catch (NoSuchFileException e) {
      return List.of();
    }
    List<String> parts = Arrays.asList(text.split(String.valueOf(END), -1));
    Decoder in = new Decoder(parts.subList(0, parts.size() - 1).iterator());
    List<Finding> findings = new ArrayList<>();
    try {
      while (in.texts.hasNext()) {
        findings.add(Findings.of(in.race(), 1));
      }
    } catch (NoSuchElementException | IllegalArgumentException e) {
      // The JVM was killed while it wrote the last race, or the disk was full.
    }
    return List.copyOf(findings);
  }

  /** Reads the texts in the order in which {@link #encode} writes them. */
  private record Decoder(Iterator<String> texts) {
    RaceRecord race() {
      return new RaceRecord(
          texts.next(),
          RaceRecord.LocationKind.valueOf(texts.next()),
          texts.next(),
          number(),
          flag(),
          number(),
          optional(),
          flag(),
          access(),
          access(),
          optional(),
          0,
          Attribution.NONE,
          null,
          null);
    }

    private AccessRecord access() {
      return new AccessRecord(
          flag(),
          flag() ? site() : null,
          texts.next(),
          stack(),
          stack(),
          flag(),
          locks(),
          optional(),
          optional(),
          optional(),
          optional());
    }

    private Site site() {
      return new Site(
          texts.next(),
          texts.next(),
          optional(),
          number(),
          number(),
          null,
          optional(),
          optional(),
          optional(),
          flag(),
          true,
          Long.parseLong(texts.next()));
    }

    private StackTraceElement[] stack() {
      List<StackTraceElement> frames = new ArrayList<>();
      for (int left = number(); left > 0; left--) {
        frames.add(new StackTraceElement(texts.next(), texts.next(), optional(), number()));
      }
      return frames.toArray(new StackTraceElement[0]);
    }

    private String @Nullable [] locks() {
      int count = number();
      List<String> locks = new ArrayList<>();
      while (locks.size() < count) {
        locks.add(texts.next());
      }
      return count < 0 ? null : locks.toArray(new String[0]);
    }

    private @Nullable String optional() {
      String text = texts.next();
      return text.equals(ABSENT) ? null : text;
    }

    private int number() {
      return Integer.parseInt(texts.next());
    }

    private boolean flag() {
      return Boolean.parseBoolean(texts.next());
    }
  }
}
