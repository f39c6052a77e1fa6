package dev.redflag.scan.code;

import dev.redflag.instrument.config.NamePattern;
import java.util.regex.Pattern;

/** The options {@code includes} and {@code excludes}. Safe for use by several threads. */
public final class CheckedNames {
  private static final Pattern AROUND_CLASS_NAME =
      Pattern.compile("^(WEB|BOOT)-INF/classes/|\\.class$");

  private final boolean includesAll;
  private final NamePattern includes;
  private final NamePattern excludes;

  public CheckedNames(String includes, String excludes) {
    this.includesAll = includes.isBlank();
    this.includes = NamePattern.of(includes);
    this.excludes = NamePattern.of(excludes);
  }

  /**
   * Returns true if a class is to be checked, given its internal name or the relative path of its
   * file. An archive may hold any class, so only an exclusion leaves it out.
   */
  boolean contain(String path) {
    String name = AROUND_CLASS_NAME.matcher(path).replaceAll("").replace('/', '.');
    return (includesAll || ClassInputs.isArchive(path) || includes.selects(name))
        && !excludes.selects(name);
  }
}
