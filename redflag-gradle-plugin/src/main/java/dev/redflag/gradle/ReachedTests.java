package dev.redflag.gradle;

import java.io.File;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.gradle.api.Task;
import org.gradle.api.provider.Provider;
import org.gradle.api.services.BuildService;
import org.gradle.api.services.BuildServiceParameters;
import org.gradle.api.specs.Spec;

/**
 * The test tasks that this build has reached, whether they ran or were up to date. The results of
 * the others are from an earlier build.
 */
public abstract class ReachedTests implements BuildService<BuildServiceParameters.None> {
  private final Set<File> results = ConcurrentHashMap.newKeySet();

  /** Creates the service. */
  public ReachedTests() {}

  boolean contains(File directory) {
    return results.contains(directory);
  }

  /** A condition that always holds. Gradle evaluates it when it reaches the task. */
  static final class Note implements Spec<Task> {
    private final Provider<ReachedTests> service;
    private final File directory;

    Note(Provider<ReachedTests> service, File directory) {
      this.service = service;
      this.directory = directory;
    }

    @Override
    public boolean isSatisfiedBy(Task task) {
      service.get().results.add(directory);
      return true;
    }
  }
}
