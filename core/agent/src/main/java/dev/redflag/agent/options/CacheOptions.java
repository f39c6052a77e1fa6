package dev.redflag.agent.options;

import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The options of the cache of instrumented classes.
 *
 * @param directory the directory that the user chose, or null for the user's cache directory
 */
@NullMarked
public record CacheOptions(@Nullable Path directory) {
  /** Returns the options, or null if the cache is off. */
  static @Nullable CacheOptions of(Map<Option, String> texts) throws OptionException {
    Path directory = Options.path(Option.CACHE_DIR, texts.get(Option.CACHE_DIR));
    String text = texts.get(Option.CACHE);
    boolean on = text == null ? directory != null || texts.containsKey(Option.LAUNCH) : isOn(text);
    return on ? new CacheOptions(directory) : null;
  }

  static boolean isOn(String text) throws OptionException {
    return Options.flag(Option.CACHE, Map.of(Option.CACHE, text));
  }
}
