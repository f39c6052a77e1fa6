package dev.redflag.instrument.testing;

import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Installs the {@link Recorder} before any test runs a hook. A JVM has one detector for good, so
 * the test classes could otherwise not share a JVM.
 */
public final class RecorderExtension implements BeforeAllCallback {
  @Override
  public void beforeAll(ExtensionContext context) {
    Recorder.install();
  }
}
