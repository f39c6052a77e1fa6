package dev.redflag.agent.options;

import dev.redflag.detectors.DetectorCatalog;
import dev.redflag.detectors.ProductionNames;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;

/**
 * The pairs that caper narrows down, or to which another detector is limited.
 *
 * @param pairs the file of {@code redflag pairs}, which can be read
 * @param escape whether caper runs its escape analysis
 */
public record CaperOptions(Path pairs, boolean escape) {
  /** Returns null for a run without a pairs file. */
  static CaperOptions of(String detector, Map<Option, String> texts) throws OptionException {
    String pairs = texts.get(Option.PAIRS);
    boolean isCaper = detector.equals(ProductionNames.CAPER);
    boolean escape = !texts.containsKey(Option.ESCAPE) || Options.flag(Option.ESCAPE, texts);
    if (!isCaper && texts.containsKey(Option.ESCAPE)) {
      throw new OptionException("option 'escape' requires detector 'caper'");
    }
    if (!isCaper && pairs == null) {
      return null;
    }
    if (!isCaper
        && (DetectorCatalog.problem(detector.toLowerCase(Locale.ROOT)) != null
            || FastOptions.isFast(texts.get(Option.MODE)))) {
      throw new OptionException(
          "option 'pairs' requires detector 'caper', or a detector that checks all accesses in precise mode; for datacollider, use 'aim'");
    }
    if (pairs == null) {
      throw new OptionException(
          "detector 'caper' needs the option 'pairs', the file that redflag pairs wrote");
    }
    if (isCaper) {
      Options.refuseRecord(detector, texts);
    }
    Path file = Options.path(Option.PAIRS, pairs);
    if (!Files.isReadable(file) || Files.isDirectory(file)) {
      throw new OptionException("cannot read the pairs file '" + pairs + "'; check its path");
    }
    return new CaperOptions(file.toAbsolutePath(), escape);
  }
}
