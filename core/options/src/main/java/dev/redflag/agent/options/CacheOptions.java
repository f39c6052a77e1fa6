package dev.redflag.agent.options;

import java.nio.file.Path;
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
  static @Nullable CacheOptions of(OptionValues values) {
    Path directory = values.path(Option.CACHE_DIR);
    boolean on =
        values.has(Option.CACHE)
            ? values.isOn(Option.CACHE)
            : (directory != null || values.has(Option.LAUNCH));
    return on ? new CacheOptions(directory) : null;
  }
}
