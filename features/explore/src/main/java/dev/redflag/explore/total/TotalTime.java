package dev.redflag.explore.total;

import com.google.gson.Gson;
import com.google.gson.JsonParseException;
import dev.redflag.agent.options.BuildLayout;
import dev.redflag.agent.options.ExploreOptions;
import dev.redflag.agent.options.UserCache;
import dev.redflag.agent.output.RunNotices;
import dev.redflag.analysis.explore.ExploredTest;
import dev.redflag.analysis.file.WholeFile;
import dev.redflag.analysis.finding.Printable;
import dev.redflag.analysis.run.Notice;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the {@link Ledger} in a file that all JVMs of a build share, and a copy for the next build
 * in the user's cache directory. Callers synchronize, and have the detector's hooks off.
 */
public final class TotalTime {
  private final long totalMillis;
  private final @Nullable Path shared;
  private final @Nullable Path history;
  private final SplittableRandom random;
  private final Gson gson = new Gson();

  /** This JVM's latest view, which is the only one if it shares no directory. */
  private @Nullable Ledger ledger;

  public TotalTime(ExploreOptions options, BuildLayout layout, long seed) {
    BuildLayout.Build build = layout.build();
    String name =
        build == null
            ? System.getProperty("user.dir") + ' ' + System.getProperty("sun.java.command")
            : build.name();
    this.totalMillis = options.totalMillis();
    this.shared = build == null ? null : build.ledger();
    this.history = historyOf(options.cacheDirectory(), name);
    this.random = new SplittableRandom(seed ^ System.nanoTime());
  }

  private static @Nullable Path historyOf(@Nullable Path cache, String build) {
    try {
      return Files.createDirectories(UserCache.resolve(cache, "shares"))
          .resolve(UUID.nameUUIDFromBytes(build.getBytes(StandardCharsets.UTF_8)) + ".json");
    } catch (IOException e) {
      return null; // Every run is then like the first.
    }
  }

  /** See {@link Ledger#shareOf}. */
  public Share shareOf(String test, boolean marked, boolean warm) {
    return update(current -> current.shareOf(test, totalMillis, marked, warm, random.nextDouble()));
  }

  /** Notes how long a running exploration has taken, and returns what is left of the total. */
  public long charge(String test, long millis) {
    return totalMillis - update(current -> current.charge(test, millis));
  }

  /** See {@link Ledger#record}. */
  public void record(String test, ExploredTest result, long millis) {
    update(
        current -> {
          current.record(test, result, millis);
          return current;
        });
  }

  private <T> T update(Function<Ledger, T> change) {
    boolean interrupted = Thread.interrupted(); // It would close the file.
    try {
      return shared == null ? apply(change, null) : updateShared(shared, change);
    } catch (IOException e) {
      RunNotices.add(
          Notice.Kind.WARNING,
          "the JVMs cannot share the total time (" + e + "), so each has its own.");
      return apply(change, null);
    } finally {
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  private <T> T updateShared(Path file, Function<Ledger, T> change) throws IOException {
    Files.createDirectories(file.resolveSibling("."));
    try (RandomAccessFile out = new RandomAccessFile(file.toFile(), "rw")) {
      out.getChannel().lock(); // Closing the file releases it.
      byte[] bytes = new byte[(int) out.length()];
      out.readFully(bytes);
      T result = apply(change, parse(bytes));
      out.setLength(0);
      out.write(gson.toJson(ledger).getBytes(StandardCharsets.UTF_8));
      return result;
    }
  }

  private <T> T apply(Function<Ledger, T> change, @Nullable Ledger ofBuild) {
    Ledger current = ofBuild != null ? ofBuild : ledger != null ? ledger : firstLedger();
    ledger = current;
    T result = change.apply(current);
    try {
      if (history != null) {
        WholeFile.write(history, out -> out.write(Printable.wellFormed(gson.toJson(current))));
      }
    } catch (IOException e) {
      // The next run is then like the first.
    }
    return result;
  }

  private Ledger firstLedger() {
    try {
      Ledger previous = history == null ? null : parse(Files.readAllBytes(history));
      if (previous != null) {
        previous.beginNextRun();
        return previous;
      }
    } catch (IOException e) {
      // This is the first run.
    }
    return new Ledger();
  }

  private @Nullable Ledger parse(byte[] bytes) {
    try {
      return gson.fromJson(new String(bytes, StandardCharsets.UTF_8), Ledger.class);
    } catch (JsonParseException e) {
      return null;
    }
  }
}
