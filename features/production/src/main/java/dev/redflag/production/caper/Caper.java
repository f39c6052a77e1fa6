package dev.redflag.production.caper;

import dev.redflag.agent.options.OptionException;
import dev.redflag.agent.options.Options;
import dev.redflag.agent.output.RunNotices;
import dev.redflag.agent.output.StandardError;
import dev.redflag.agent.transform.ClassCaches;
import dev.redflag.agent.transform.OtherAgents;
import dev.redflag.analysis.run.Notice;
import dev.redflag.instrument.classfile.CodeOrigin;
import dev.redflag.instrument.config.Coverage;
import dev.redflag.pairs.file.PairGroup;
import dev.redflag.pairs.file.PairSite;
import dev.redflag.pairs.file.Pairs;
import dev.redflag.pairs.file.PairsFile;
import dev.redflag.pairs.file.PairsFileException;
import dev.redflag.pairs.file.PairsIndex;
import dev.redflag.pairs.file.SeenJournal;
import dev.redflag.pairs.file.SeenSites;
import dev.redflag.production.runtime.escape.ContendedSites;
import dev.redflag.production.runtime.escape.Escape;
import dev.redflag.runtime.hook.HiddenClasses;
import dev.redflag.runtime.site.SiteName;
import dev.redflag.text.Plural;
import java.io.IOException;
import java.lang.instrument.Instrumentation;
import java.lang.instrument.UnmodifiableClassException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A run of Caper in this JVM: the sites of the static pairs that no run has seen yet have hooks,
 * and what this run sees of them is added at its end.
 */
public final class Caper {
  private static final double PER_CENT = 100;

  private final Path file;
  private final PairsIndex pairs;
  private final List<String> sites;
  private final UnseenSites unseen;

  /** The sites of all pairs, with the numbers by which they are counted; null without counts. */
  private final Map<SiteName, Integer> counted;

  /** What is seen, for a JVM that is killed; null where it cannot be kept. */
  private final SeenJournal journal;

  /** Null unless there is a file for contended sites. */
  private final ContendedSites heat;

  private CaperTransformer transformer;

  private Caper(
      Path file,
      PairsIndex pairs,
      List<String> sites,
      UnseenSites unseen,
      Map<SiteName, Integer> counted,
      SeenJournal journal) {
    this.file = file;
    this.pairs = pairs;
    this.sites = sites;
    this.unseen = unseen;
    this.counted = counted;
    this.journal = journal;
    this.heat = Files.exists(SeenSites.hotFileOf(file)) ? Escape.measureHeat() : null;
  }

  /**
   * Reads the pairs, and what earlier runs have seen; before the runtime's hooks are initialized.
   *
   * @param file the file of pairs
   * @param counts whether to count how often accesses run
   */
  public static Caper prepare(Path file, boolean counts) throws OptionException {
    try {
      PairsIndex pairs = PairsIndex.read(file);
      compare(pairs, RunningMain.name(), file);
      recover(SeenSites.fileOf(file));
      SeenSites seen = SeenSites.read(SeenSites.fileOf(file));
      List<String> sites = List.copyOf(pairs.sites());
      Map<SiteName, Integer> counted = counts ? new HashMap<>() : null;
      if (counts) {
        for (PairGroup group : PairsFile.read(file).groups()) {
          for (PairSite site : group.sites()) {
            counted.putIfAbsent(site.name(), counted.size() + 1);
          }
        }
      }

      SeenJournal journal = journal(file, sites);
      Escape.install(sites.size(), journal == null ? null : new JournalWitness(journal));
      if (counts) {
        Escape.count(counted.size() + 1);
      }
      return new Caper(
          file,
          pairs,
          sites,
          new UnseenSites(sites, new HashSet<>(seen.sites())),
          counted,
          journal);
    } catch (PairsFileException e) {
      throw new OptionException(e.getMessage());
    } catch (IOException e) {
      throw new OptionException("cannot read the pairs '" + file + "' (" + e.getMessage() + ")");
    }
  }

  /** Says where the pairs were made for another program, of which more is among them, or less. */
  private static void compare(PairsIndex pairs, String main, Path file) {
    if (main != null && !main.equals(pairs.mainClass())) {
      StandardError.say(
          "the pairs in '"
              + file
              + "' were computed for "
              + pairs.mainClass()
              + ", but this JVM runs "
              + main
              + ", so some may be missing; compute new ones with redflag pairs.");
    }
  }

  /** Where the folder cannot be written, another run does it. */
  private static void recover(Path seen) throws PairsFileException {
    int runs;
    try {
      runs = SeenSites.recover(seen);
    } catch (IOException e) {
      return;
    }
    if (runs > 0) {
      StandardError.say(
          "what "
              + runs
              + (runs == 1 ? " run" : " runs")
              + " had observed before being killed was added to '"
              + seen
              + "'.");
    }
  }

  /** A folder that cannot be written is said at the end. */
  private static SeenJournal journal(Path file, List<String> sites) throws PairsFileException {
    try {
      return SeenJournal.begin(SeenSites.fileOf(file), sites);
    } catch (IOException e) {
      return null;
    }
  }

  /** Weaves the classes that come from now on. */
  public void begin(Coverage coverage, Instrumentation instrumentation, Options options) {
    boolean escape = options.caper().escape();
    JdkNames jdkNames = new JdkNames();
    transformer =
        new CaperTransformer(
            jdkNames,
            unseen,
            ClassCaches.open(options, "caper " + jdkNames.packages(), StandardError::say),
            escape,
            counted,
            coverage,
            StandardError::say,
            options.classDump());
    instrumentation.addTransformer(transformer, true);
    if (escape) {
      HiddenClasses.weaver(transformer);
    }
    for (Class<?> c : CodeOrigin.loadedClasses(instrumentation)) {
      String name = c.getName().replace('.', '/');
      boolean jdk = escape && CaperTransformer.concerns(name);
      boolean program =
          !c.isArray()
              && !c.isHidden()
              && !OtherAgents.own(c)
              && CaperTransformer.isProgram(name, c.getModule(), c.getClassLoader());
      if (jdk || program) {
        try {
          instrumentation.retransformClasses(c);
        } catch (UnmodifiableClassException | LinkageError | InternalError refused) {
          transformer.giveUp(c.getName(), "the JVM rejected the instrumented class: " + refused);
        }
      }
    }
  }

  /** The program ends: keeps what was seen, and says it. */
  public void end() {
    RunNotices.add(
        Notice.Kind.WARNING,
        "caper does not look for races; it only narrows down the candidate pairs. Use"
            + " another detector to find races.");
    byte[] marks = Escape.sites();
    List<String> names = new ArrayList<>();
    for (int i = 0; i < marks.length; i++) {
      if (marks[i] != 0) {
        names.add(sites.get(i));
      }
    }
    if (transformer.lost() > 0) {
      StandardError.say(
          "the loaded classes lack "
              + Plural.of(transformer.lost(), "access")
              + " of '"
              + file
              + "'; if the program has changed, create the file again with redflag pairs.");
    }
    try {
      saveHotSites();
      SeenSites seen = SeenSites.add(SeenSites.fileOf(file), names);
      if (journal != null) {
        journal.close();
      }
      Pairs possible = pairs.among(new HashSet<>(seen.sites()));
      int all = sites.size();
      StandardError.say(
          Plural.format(
              "%,d of %,d access{es} "
                  + (transformer.analyzesEscape() ? "met shared objects" : "ran")
                  + ", %,d of them first in this run; %,d"
                  + " of %,d pair{s} may have raced, in %,d run{s}.",
              all - unseen.size() + names.size(),
              all,
              names.size(),
              possible.pairs(),
              pairs.pairs(),
              seen.runs()));
      if (counted != null) {
        StandardError.say(shares(possible));
      }
    } catch (IOException | PairsFileException e) {
      RunNotices.add(
          Notice.Kind.INCOMPLETE, "cannot save what this run observed: " + e.getMessage() + ".");
    }
  }

  private void saveHotSites() throws IOException, PairsFileException {
    if (heat != null) {
      List<String> hot = new ArrayList<>();
      for (int i = 0; i < sites.size(); i++) {
        if (heat.isHot(i)) {
          hot.add(sites.get(i));
        }
      }
      SeenSites.add(SeenSites.hotFileOf(file), hot);
    }
  }

  /** How much of what ran is part of a pair (table 4 of the paper). */
  private String shares(Pairs possible) {
    Set<SiteName> left = new HashSet<>();
    for (PairGroup group : possible.groups()) {
      group.sites().forEach(site -> left.add(site.name()));
    }
    long all = count(0);
    long ofCode = 0;
    long ofRuns = 0;
    for (Map.Entry<SiteName, Integer> one : counted.entrySet()) {
      long count = count(one.getValue());
      all += count;
      ofCode += count;
      ofRuns += left.contains(one.getKey()) ? count : 0;
    }
    return Plural.format(
        "of %,d access{es} that ran, %.1f %% are in a pair of the code, and %.1f %% in one that may"
            + " have raced.",
        all, PER_CENT * ofCode / Math.max(1, all), PER_CENT * ofRuns / Math.max(1, all));
  }

  private static long count(int number) {
    long sum = 0;
    for (long[] counts : Escape.counts()) {
      sum += counts[number];
    }
    return sum;
  }
}
