package dev.redflag.twins.frameworks;

import static dev.redflag.agent.tests.TestTracker.unobserved;

import dev.redflag.agent.mode.frameworks.adapter.Framework;
import dev.redflag.agent.mode.frameworks.adapter.FrameworkAdapter;
import dev.redflag.agent.mode.frameworks.adapter.TestFeatures;
import dev.redflag.instrument.tests.InterceptionPoint;
import dev.redflag.twins.TwinMode;
import dev.redflag.twins.TwinSelection;
import org.jspecify.annotations.Nullable;

/**
 * Passes the events of one framework to the code that twins its tests, once a test can ask for it.
 */
public final class TwinAdapter implements FrameworkAdapter {
  /** The code for one framework. */
  interface Part {
    /**
     * Returns the value with which the framework continues.
     *
     * @param observes whether the event comes from the framework's own thread, and not from a twin
     * @param acts whether the part may also take over from the framework
     */
    @Nullable Object intercept(Event event, boolean observes, boolean acts) throws Throwable;
  }

  private final TwinMode twins;
  private final Framework framework;
  private final TestFeatures features;
  private volatile @Nullable Part part;

  public TwinAdapter(TwinMode twins, Framework framework, TestFeatures features) {
    this.twins = twins;
    this.framework = framework;
    this.features = features;
  }

  @Override
  public @Nullable Object intercept(Event event) throws Throwable {
    TwinSelection selection = twins.selection();
    if (selection == null) {
      return event.passed();
    } else if (framework == Framework.ANY) {
      // Both twins use the first one's context.
      return event.returnIf(
          event.point() == InterceptionPoint.SPRING_CONTEXT_DIRTIED
              && selection.rounds().isInSecondTwin());
    }
    Part known = part != null ? part : unobserved(t -> createPart(selection));
    if (known == null) {
      return event.passed();
    }
    boolean observes = !selection.rounds().isInTwin();
    if (observes) {
      twins.open(event.receiver().getClass().getModule());
    }
    return known.intercept(event, observes, observes && !features.extension.isBetweenRuns());
  }

  private synchronized Part createPart(TwinSelection selection) {
    Part known = part;
    if (known == null) {
      known =
          switch (framework) {
            case JUPITER -> new JupiterTwins(selection, features);
            case JUNIT4 -> new Junit4Twins(selection, features);
            default -> new TestNgTwins(selection, features);
          };
      part = known;
    }
    return known;
  }
}
