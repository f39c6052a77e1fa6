package dev.redflag.agent.mode.full;

import dev.redflag.agent.lifecycle.JvmEnd;
import dev.redflag.agent.output.RunNotices;
import dev.redflag.agent.transform.Feature;
import dev.redflag.analysis.run.Notice;
import dev.redflag.detectors.multirace.AllocationSelector;
import dev.redflag.detectors.multirace.MultiRaceDetector;
import dev.redflag.instrument.allocation.AllocationSiteWeaver;
import dev.redflag.instrument.pipeline.ReceivedClass;
import dev.redflag.runtime.detector.AllocationListener;
import dev.redflag.runtime.hook.AllocationSiteHooks;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Instruments allocation sites, which MultiRace's settings and warnings name. */
@NullMarked
final class AllocationSiteFeature implements Feature, AllocationSiteWeaver.Selectors {
  private final List<AllocationSelector> selectors;

  /** One bit for each selector that has matched an allocation. */
  private final AtomicInteger used = new AtomicInteger();

  private AllocationSiteFeature(List<AllocationSelector> selectors) {
    this.selectors = selectors;
  }

  /** Returns the feature, or null if every unit of the detector is one variable. */
  static @Nullable Feature of(MultiRaceDetector detector) {
    AllocationListener listener = detector.allocationListener();
    if (listener == null) {
      return null;
    }
    AllocationSiteHooks.install(listener);
    AllocationSiteFeature feature = new AllocationSiteFeature(detector.allocationSelectors());
    JvmEnd.beforeReport(feature::reportUnused);
    return feature;
  }

  @Override
  public void requestHooks(Definition definition, ReceivedClass received) {
    AllocationSiteWeaver.weave(received, this);
  }

  @Override
  public void reportFailure(String className, Throwable error) {
    if (selectors.isEmpty()) {
      return; // A warning on an object of this class names its type instead of its site.
    }
    RunNotices.add(
        Notice.Kind.WARNING,
        "the settings with '@new=' do not apply to "
            + className
            + ", which could not be instrumented: "
            + error
            + ".");
  }

  @Override
  public String nameOf(String className, String method, int line) {
    return AllocationSelector.textOf(className, method, line);
  }

  @Override
  public int at(String className, String method, int line) {
    int matching = 0;
    for (int i = 0; i < selectors.size(); i++) {
      if (selectors.get(i).matches(className, method, line)) {
        matching |= 1 << i;
      }
    }
    used.accumulateAndGet(matching, (a, b) -> a | b);
    return matching;
  }

  private void reportUnused() {
    for (int i = 0; i < selectors.size(); i++) {
      if ((used.get() & (1 << i)) == 0) {
        RunNotices.add(
            Notice.Kind.UNUSED,
            "the setting '" + selectors.get(i) + "' matched no allocation in a loaded class.");
      }
    }
  }
}
