package dev.redflag.pairs.file;

import dev.redflag.analysis.file.WholeFile;
import dev.redflag.runtime.site.SiteName;
import dev.redflag.runtime.site.SiteNameException;
import dev.redflag.text.Blanks;
import dev.redflag.text.Excerpt;
import dev.redflag.text.Line;
import dev.redflag.text.LineReader;
import dev.redflag.text.SizeLimit;
import dev.redflag.text.TextException;
import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.zip.CRC32;

/**
 * Reads and writes the file of pairs: text in UTF-8, a line a variable, below it a line a site.
 *
 * <pre>
 * redflag-pairs 1
 * main com.acme.Main
 * variable com.acme.Account.balance
 * main com.acme.Main.main(Main.java:7)#read@12
 * any com.acme.Account.add(Account.java:31)#write@8
 * end 1 2 1 5a0be21f
 * </pre>
 *
 * <p>{@code main} before a site says that the main thread alone runs it, {@code any} that others
 * may too. Two sites of a variable are a pair unless both read or both are run by the main thread
 * alone. Where the names of locks are trusted, which is unsound, the file is of version 2: a site
 * may have them before it, {@code any [com.acme.Account.lock,com.acme.Bank.class] com.acme…}, and
 * two of a common name are no pair. In version 3, a site may also have the numbers of the objects
 * that it accesses, {@code any {0-3,7} com.acme…}, and two sites without a common number are no
 * pair. The last line counts variables, sites and pairs, and has the CRC-32 of all lines before it.
 */
public final class PairsFile {
  private static final String HEAD = "redflag-pairs ";
  private static final String VERSION = "1";
  private static final String WITH_LOCKS = "2";
  private static final String WITH_OBJECTS = "3";
  private static final String MAIN = "main ";
  private static final String ANY = "any ";
  private static final String VARIABLE = "variable ";
  private static final String END = "end ";

  private PairsFile() {}

  /** Writes a file; it is whole or as it was. */
  public static void write(Pairs pairs, Path file) throws IOException {
    WholeFile.write(file, out -> write(pairs, out));
  }

  /** Writes what is in such a file. */
  public static void write(Pairs pairs, Writer out) throws IOException {
    Lines lines = new Lines(out);
    boolean locks =
        pairs.groups().stream()
            .anyMatch(group -> group.sites().stream().anyMatch(site -> !site.locks().isEmpty()));
    boolean objects =
        pairs.groups().stream()
            .anyMatch(group -> group.sites().stream().anyMatch(site -> !site.objects().isAny()));
    lines.add(HEAD + (objects ? WITH_OBJECTS : locks ? WITH_LOCKS : VERSION));
    lines.add(MAIN + pairs.main());
    for (PairGroup group : pairs.groups()) {
      lines.add(VARIABLE + group.variable());
      for (PairSite site : group.sites()) {
        lines.add((site.mainOnly() ? MAIN : ANY) + objects(site) + locks(site) + site.name());
      }
    }
    lines.end(pairs);
  }

  private static String objects(PairSite site) {
    return site.objects().isAny() ? "" : "{" + site.objects() + "} ";
  }

  private static String locks(PairSite site) {
    return site.locks().isEmpty() ? "" : "[" + String.join(",", new TreeSet<>(site.locks())) + "] ";
  }

  private static final class Lines {
    private final Writer out;
    private final CRC32 crc = new CRC32();

    Lines(Writer out) {
      this.out = out;
    }

    void add(String line) throws IOException {
      out.write(line);
      out.write('\n');
      count(crc, line);
    }

    void end(Pairs pairs) throws IOException {
      out.write(endLine(pairs, crc) + '\n');
    }
  }

  private static void count(CRC32 crc, String line) {
    crc.update(line.getBytes(StandardCharsets.UTF_8));
    crc.update('\n');
  }

  private static String endLine(Pairs pairs, CRC32 crc) {
    return END
        + pairs.groups().size()
        + ' '
        + pairs.sites()
        + ' '
        + pairs.pairs()
        + ' '
        + String.format("%08x", crc.getValue());
  }

  /** Whether a file is one of pairs, by its first bytes; it may be damaged still. */
  public static boolean isOne(Path file) throws IOException {
    try (LineReader in = LineReader.open(file, SizeLimit.NONE)) {
      Line first = in.nextNonBlank();
      return first != null && clean(first).startsWith(HEAD);
    } catch (TextException e) {
      return false;
    }
  }

  /** Returns a line as it was written, before an editor changed its white space. */
  static String clean(Line line) {
    return Blanks.strip(line.raw()).replace('\t', ' ');
  }

  /**
   * Reads a file.
   *
   * @throws PairsFileException where it is none, or damaged
   */
  public static Pairs read(Path file) throws IOException, PairsFileException {
    try (LineReader in = LineReader.open(file, SizeLimit.PAIRS)) {
      return new Reading(file.toString(), in).read();
    } catch (TextException e) {
      throw new PairsFileException(e.getMessage());
    }
  }

  /**
   * Reads what is in such a file.
   *
   * @param name what messages call it
   * @throws PairsFileException where it is none, or damaged
   */
  public static Pairs read(String text, String name) throws IOException, PairsFileException {
    return new Reading(name, LineReader.of(name, text)).read();
  }

  /** Parses the line of one site, of any version. */
  static PairSite parseSite(String file, int number, String line) throws PairsFileException {
    Reading reading = new Reading(file, null);
    reading.number = number;
    reading.variable = "";
    reading.withLocks = true;
    reading.withObjects = true;
    return reading.site(line);
  }

  private static final class Reading {
    private final String file;
    private final LineReader in;
    private final CRC32 crc = new CRC32();
    private final List<PairGroup> groups = new ArrayList<>();
    private String variable;
    private List<PairSite> sites = new ArrayList<>();
    private long number;
    private long linesRead;
    private boolean withLocks;
    private boolean withObjects;

    Reading(String file, LineReader in) {
      this.file = file;
      this.in = in;
    }

    Pairs read() throws IOException, PairsFileException {
      String head = next();
      if (head == null || !head.startsWith(HEAD)) {
        throw new PairsFileException(
            "'" + file + "' is not a pairs file; create one with redflag pairs");
      }
      withObjects = head.equals(HEAD + WITH_OBJECTS);
      withLocks = withObjects || head.equals(HEAD + WITH_LOCKS);
      if (!head.equals(HEAD + VERSION) && !withLocks) {
        throw new PairsFileException(
            "'"
                + file
                + "' is of version "
                + Excerpt.of(head.substring(HEAD.length()))
                + " of the format, but this Redflag reads versions "
                + VERSION
                + " to "
                + WITH_OBJECTS
                + "; create it again with redflag pairs");
      }
      String main = next();
      if (main == null || !main.startsWith(MAIN)) {
        throw damaged();
      }
      for (String line = next(); line != null; line = next()) {
        if (line.startsWith(END)) {
          closeGroup();
          Pairs pairs = new Pairs(main.substring(MAIN.length()), List.copyOf(groups));
          if (!line.equals(endLine(pairs, crc)) || next() != null) {
            throw damaged();
          }
          return pairs;
        }
        count(crc, line);
        if (line.startsWith(VARIABLE)) {
          closeGroup();
          variable = line.substring(VARIABLE.length());
        } else {
          sites.add(site(line));
        }
      }
      throw new PairsFileException(
          "'"
              + file
              + "' is cut off after line "
              + (number - 1)
              + "; create it again with redflag pairs");
    }

    /** The next line; counted, unless it may be the last. */
    private String next() throws IOException {
      Line read = in.nextNonBlank();
      number = read == null ? number + 1 : read.number();
      String line = read == null ? null : clean(read);
      if (linesRead++ < 2 && line != null) {
        count(crc, line);
      }
      return line;
    }

    private PairSite site(String line) throws PairsFileException {
      boolean mainOnly = line.startsWith(MAIN);
      if (variable == null || !mainOnly && !line.startsWith(ANY)) {
        throw damaged();
      }
      String rest = line.substring(mainOnly ? MAIN.length() : ANY.length());
      ObjectSet objects = ObjectSet.ANY;
      if (withObjects && rest.startsWith("{")) {
        int end = rest.indexOf("} ");
        objects = end < 0 ? null : ObjectSet.parse(rest.substring(1, end));
        if (objects == null) {
          throw damaged();
        }
        rest = rest.substring(end + 2);
      }
      Set<String> locks = Set.of();
      if (withLocks && rest.startsWith("[")) {
        int end = rest.indexOf("] ");
        if (end < 0) {
          throw damaged();
        }
        locks = new TreeSet<>(List.of(rest.substring(1, end).split(",")));
        rest = rest.substring(end + 2);
      }
      try {
        SiteName name = SiteName.parse(rest);
        if (name.kind() == null || name.index() < 0) {
          throw damaged();
        }
        return new PairSite(name, mainOnly, locks, objects);
      } catch (SiteNameException e) {
        throw damaged();
      }
    }

    private void closeGroup() {
      if (variable != null) {
        groups.add(new PairGroup(variable, List.copyOf(sites)));
        sites = new ArrayList<>();
      }
    }

    private PairsFileException damaged() {
      return new PairsFileException(
          "'" + file + "' is damaged at line " + number + "; create it again with redflag pairs");
    }
  }
}
