package dev.redflag.benchmarks.suites;

import dev.redflag.benchmarks.Kernel;
import dev.redflag.benchmarks.Size;
import dev.redflag.benchmarks.WrongResultException;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.PostDiscoveryFilter;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;

/** Runs some packages of a library's published tests with JUnit, one test at a time. */
@NullMarked
public final class TestSuite implements Kernel {
  /** Marks the inner test classes of Commons Collections, which JUnit 5 cannot construct. */
  private static final String UNRUNNABLE = "$BulkTest";

  private final String name;
  private final String root;
  private final List<String> packages;

  /** Matches the tests that need files of the library's source tree. */
  private final String excluded;

  private List<String> selected = List.of();
  private @Nullable TestExecutionSummary summary;

  /** The first package alone is the quick input. */
  private TestSuite(String name, String root, String excluded, String... packages) {
    this.name = name;
    this.root = root;
    this.excluded = excluded;
    this.packages = List.of(packages);
  }

  /** Returns the tests of Commons Collections. */
  public static TestSuite collections() {
    return new TestSuite(
        "collections",
        "org.apache.commons.collections4",
        ".*(Compatibility|Canonical|Serializ).*",
        "multiset",
        "bag",
        "bidimap",
        "collection",
        "list",
        "queue",
        "set",
        "trie");
  }

  /** Returns the tests of Commons Codec. */
  public static TestSuite codec() {
    return new TestSuite("codec", "org.apache.commons.codec", "", "net", "language");
  }

  @Override
  public String name() {
    return name;
  }

  @Override
  public void setUp(Size size) {
    selected = packages.subList(0, size.pick(1, packages.size()));
    summary = null;
  }

  @Override
  public void run(int threads) {
    PostDiscoveryFilter filter =
        test ->
            FilterResult.includedIf(
                !test.getDisplayName().matches(excluded)
                    && !test.getUniqueId().toString().contains(UNRUNNABLE));
    SummaryGeneratingListener listener = new SummaryGeneratingListener();
    LauncherFactory.create()
        .execute(
            LauncherDiscoveryRequestBuilder.request()
                .selectors(
                    selected.stream()
                        .map(p -> DiscoverySelectors.selectPackage(root + "." + p))
                        .toList())
                .filters(filter)
                .build(),
            listener);
    summary = listener.getSummary();
  }

  @Override
  public void validate() {
    if (summary == null || summary.getTestsSucceededCount() == 0) {
      throw new WrongResultException("no test passed");
    }
    if (summary.getTotalFailureCount() > 0) {
      TestExecutionSummary.Failure first = summary.getFailures().get(0);
      throw new WrongResultException(
          summary.getTotalFailureCount()
              + " tests failed; "
              + first.getTestIdentifier().getUniqueId()
              + ": "
              + first.getException());
    }
  }
}
