package dev.redflag.instrument.config;

import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The packages in which a class calls {@code getPlain} or {@code setPlain}. Atomic accesses can
 * race only with those calls, so they are checked only in these packages. This class is
 * thread-safe.
 */
@NullMarked
public final class PlainAtomicPackages {
  private final Set<String> packages = new HashSet<>();

  /** Examines a class that is being loaded. This must also happen for a cached class. */
  public void examine(@Nullable ClassLoader loader, String className, byte[] classFile) {
    String text = new String(classFile, StandardCharsets.ISO_8859_1); // with the constant pool
    if (text.contains("\1\0\10getPlain") || text.contains("\1\0\10setPlain")) {
      synchronized (this) {
        packages.add(packageOf(loader, className));
      }
    }
  }

  /** Returns true if the atomic accesses of a class are checked. This is part of its cache key. */
  public synchronized boolean contains(@Nullable ClassLoader loader, String className) {
    return !packages.isEmpty() && packages.contains(packageOf(loader, className));
  }

  /** Names a run-time package without keeping its loader alive. */
  private static String packageOf(@Nullable ClassLoader loader, String className) {
    return System.identityHashCode(loader)
        + " "
        + className.substring(0, className.lastIndexOf('.') + 1);
  }
}
