package dev.redflag.agent.mode.fast;

import dev.redflag.agent.lifecycle.OwnThread;
import dev.redflag.agent.options.FastOptions;
import dev.redflag.agent.output.CoverageReport;
import dev.redflag.analysis.run.FastCoverage;
import dev.redflag.runtime.mode.fast.Retirement;
import dev.redflag.runtime.race.Faults;
import dev.redflag.runtime.site.ClassRecord;
import dev.redflag.runtime.site.ClassRecords;
import dev.redflag.runtime.site.Sites;
import dev.redflag.runtime.thread.ThreadState;
import dev.redflag.runtime.thread.Threads;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.security.ProtectionDomain;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** What fast mode adds to a fully instrumented run: it connects {@link Rearming} to the JVM. */
@NullMarked
public final class FastMode implements ClassFileTransformer {
  private static final long TICK_MILLIS = 20;

  private final Rearming rearming;

  private FastMode(Rearming rearming) {
    this.rearming = rearming;
  }

  /**
   * Starts re-arming. The transformer that adds the hooks must be registered already.
   *
   * @return what to run when a test starts
   */
  public static Runnable start(FastOptions options, Instrumentation instrumentation) {
    Rearming rearming = new Rearming(new LiveGates(), options.budget(), System.nanoTime());
    FastMode mode = new FastMode(rearming);
    instrumentation.addTransformer(mode, true);
    CoverageReport.includeFastMode(
        () -> new FastCoverage(Retirement.retiredSites(), rearming.rearmings()));
    if (options.budget() > 0) {
      OwnThread.start("Redflag re-arming", mode::tickForever);
    }
    return rearming::testStarted;
  }

  private void tickForever() {
    Threads.current().enterRuntime(); // for good
    while (true) {
      try {
        Thread.sleep(TICK_MILLIS);
        rearming.tick(System.nanoTime());
      } catch (InterruptedException e) {
        // The program may interrupt all threads. This one goes on.
      } catch (RuntimeException | Error e) {
        Faults.caught(e);
      }
    }
  }

  /** Resets the reused sites of a class that has just been instrumented. It changes no class. */
  @Override
  public byte @Nullable [] transform(
      @Nullable ClassLoader loader,
      @Nullable String name,
      @Nullable Class<?> redefined,
      @Nullable ProtectionDomain domain,
      byte[] bytes) {
    ClassRecord record =
        loader == null || name == null
            ? null
            : ClassRecords.classRecord(name.replace('/', '.'), loader);
    if (record == null || redefined != null) {
      return null;
    }
    ThreadState t = Threads.current();
    boolean outer = t.enterRuntime();
    try {
      if (Sites.recycled() > 0) {
        for (int site : Sites.sitesOf(record)) {
          Retirement.reset(site);
        }
      }
    } finally {
      t.inRuntime = outer;
    }
    return null;
  }
}
