package dev.redflag.agent.transform;

import dev.redflag.instrument.Instrumenter;
import dev.redflag.instrument.classfile.RecordedMethod;
import dev.redflag.instrument.pipeline.ReceivedClass;
import java.lang.ref.SoftReference;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * Lets the features add their hooks to a class. Around one instruction, the hooks of an earlier
 * feature enclose those of a later one. The feature modules come first, by their ranks:
 *
 * <pre>
 * feature modules, DETECTOR, sharing, schedule analyses, allocation sites, test frameworks
 *   the instruction
 * test frameworks, allocation sites, schedule analyses, sharing, DETECTOR, feature modules
 * </pre>
 */
@NullMarked
public final class Pipeline {
  @SuppressWarnings("ArrayRecordComponent") // It is never compared.
  private record Reloaded(byte[] bytes, SoftReference<ReceivedClass> requests) {}

  private final List<Feature> features;
  private final Map<String, Reloaded> reloaded = Collections.synchronizedMap(new HashMap<>());

  /** Creates the pipeline of a run, from the outermost feature to the innermost. */
  public Pipeline(List<Feature> features) {
    this.features = features;
  }

  Instrumenter.Features featuresOf(Feature.Definition definition) {
    return new Instrumenter.Features() {
      @Override
      public ReceivedClass requestHooks(RecordedMethod.Reader reader) {
        return collect(definition, reader);
      }

      @Override
      public void reportFailure(Throwable error) {
        for (Feature feature : features) {
          feature.reportFailure(definition.className(), error);
        }
      }
    };
  }

  private ReceivedClass collect(Feature.Definition definition, RecordedMethod.Reader reader) {
    boolean reloads = features.get(0).reloadsClasses(definition.loader());
    Reloaded known =
        (reloads && definition.redefined() == null) ? reloaded.get(definition.className()) : null;
    ReceivedClass received =
        (known != null && Arrays.equals(known.bytes, definition.bytes()))
            ? known.requests.get()
            : null;
    if (received != null) {
      return received;
    }
    received = new ReceivedClass(reader);
    for (Feature feature : features) {
      try {
        feature.requestHooks(definition, received);
        if (!received.tryCommit()) {
          throw new IllegalStateException("a method would become too large");
        }
      } catch (RuntimeException | LinkageError | StackOverflowError e) {
        received.settle(false);
        feature.reportFailure(definition.className(), e);
      }
    }
    if (reloads) {
      reloaded.put(
          definition.className(), new Reloaded(definition.bytes(), new SoftReference<>(received)));
    }
    return received;
  }
}
