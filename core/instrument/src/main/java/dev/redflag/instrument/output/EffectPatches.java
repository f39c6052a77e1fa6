package dev.redflag.instrument.output;

import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.lang.instrument.UnmodifiableClassException;
import java.security.ProtectionDomain;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Adds the guard's hooks to the JDK, and to the libraries that bypass it with native code. */
public final class EffectPatches implements ClassFileTransformer {
  private EffectPatches() {}

  /** Patches the JDK now, because the JVM shows no transformer what another one loads. */
  public static void install(Instrumentation instrumentation) {
    List<String> names = new ArrayList<>(OutputPatch.jdkClasses());
    names.addAll(FilePatch.jdkClasses());
    try {
      List<Class<?>> classes = new ArrayList<>();
      for (String name : names) {
        classes.add(Class.forName(name.replace('/', '.'), false, null));
      }
      instrumentation.addTransformer(new EffectPatches(), true);
      instrumentation.retransformClasses(classes.toArray(new Class<?>[0]));
    } catch (ClassNotFoundException | UnmodifiableClassException e) {
      throw new IllegalStateException("the sockets and files of this JDK cannot be watched", e);
    }
  }

  @Override
  public byte @Nullable [] transform(
      @Nullable ClassLoader loader,
      @Nullable String name,
      @Nullable Class<?> redefined,
      @Nullable ProtectionDomain domain,
      byte[] bytes) {
    if (name == null) {
      return null;
    }
    byte[] patched = OutputPatch.apply(name, bytes);
    return patched == null ? FilePatch.apply(name, bytes) : patched;
  }
}
