package dev.redflag.agent.options;

import java.nio.file.Path;

/**
 * The pairs that caper narrows down, or to which another detector is limited.
 *
 * @param pairs the file of {@code redflag pairs}, which can be read
 * @param escape whether caper runs its escape analysis
 */
public record CaperOptions(Path pairs, boolean escape) {
  /** Returns null for a run without a pairs file. */
  static CaperOptions of(OptionValues values) throws OptionException {
    Path pairs = values.path(Option.PAIRS);
    if (pairs == null && values.isIn(Mode.CAPER)) {
      throw new OptionException(
          "detector 'caper' needs the option 'pairs', the file that redflag pairs wrote");
    }
    return pairs == null
        ? null
        : new CaperOptions(pairs.toAbsolutePath(), values.isOn(Option.ESCAPE));
  }
}
