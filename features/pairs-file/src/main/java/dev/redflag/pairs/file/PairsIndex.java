package dev.redflag.pairs.file;

import java.io.IOException;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.zip.CRC32;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A pairs file whose sites are parsed only on demand. A run reaches few of them, and parsing all
 * would delay its start by seconds.
 */
@NullMarked
public final class PairsIndex {
  /** A larger file goes through the full reader, which enforces the size limit. */
  private static final long MAX_BYTES = 64L << 20;

  private final String file;
  private final String[] lines;

  /** For each line, the name of its site, or null if it has none. */
  private final @Nullable String[] names;

  private PairsIndex(String file, String text) {
    this.file = file;
    this.lines = text.split("\n", 0);
    this.names = new String[lines.length];
    for (int i = 2; i < lines.length - 1; i++) {
      names[i] = lines[i].startsWith("variable ") ? null : siteOf(lines[i]);
    }
  }

  /** Reads a file. It rejects a damaged one with the messages of {@link PairsFile#read(Path)}. */
  public static PairsIndex read(Path file) throws IOException, PairsFileException {
    if (Files.isRegularFile(file) && Files.size(file) <= MAX_BYTES) {
      byte[] bytes = Files.readAllBytes(file);
      String text = new String(bytes, StandardCharsets.UTF_8);
      if (isAsWritten(bytes, text)) {
        return new PairsIndex(file.toString(), text);
      }
    }
    StringWriter normalized = new StringWriter();
    PairsFile.write(PairsFile.read(file), normalized);
    return new PairsIndex(file.toString(), normalized.toString());
  }

  private static boolean isAsWritten(byte[] bytes, String text) {
    String last = text.substring(text.lastIndexOf("\nend ") + 1);
    if (!last.matches("end \\d+ \\d+ \\d{1,18} [0-9a-f]{8}\n")
        || !text.substring(0, Math.min(text.length(), 21)).matches("redflag-pairs [123]\nmain ")) {
      return false;
    }
    CRC32 crc = new CRC32();
    crc.update(bytes, 0, bytes.length - last.length());
    return last.endsWith(HexFormat.of().toHexDigits((int) crc.getValue()) + "\n");
  }

  private static String siteOf(String line) {
    int start = line.indexOf(' ') + 1;
    if (line.startsWith("{", start)) {
      start = line.indexOf("} ", start) + 2;
    }
    if (line.startsWith("[", start)) {
      start = line.indexOf("] ", start) + 2;
    }
    return line.substring(start);
  }

  /** Returns the binary name of the main class. */
  public String mainClass() {
    return lines[1].substring("main ".length());
  }

  /** Returns the number of pairs that the file states. */
  public long pairs() {
    return Long.parseLong(lines[lines.length - 1].split(" ", -1)[3]);
  }

  /** Returns a new set with the names of all sites, in the order of the file. */
  public Set<String> sites() {
    Set<String> sites = new LinkedHashSet<>(2 * names.length);
    for (String name : names) {
      if (name != null) {
        sites.add(name);
      }
    }
    return sites;
  }

  /** Returns the pairs whose sites are both among the given ones. */
  public Pairs among(Set<String> sites) throws PairsFileException {
    List<PairGroup> groups = new ArrayList<>();
    List<PairSite> group = new ArrayList<>();
    int variable = 2;
    for (int i = 3; i < lines.length; i++) {
      if (names[i] == null) {
        if (!group.isEmpty()) {
          groups.add(PairGroup.of(lines[variable].substring("variable ".length()), group));
          group.clear();
        }
        variable = i;
      } else if (sites.contains(names[i])) {
        group.add(PairsFile.parseSite(file, i + 1, lines[i]));
      }
    }
    groups.removeIf(found -> found.sites().isEmpty());
    return new Pairs(mainClass(), List.copyOf(groups));
  }
}
