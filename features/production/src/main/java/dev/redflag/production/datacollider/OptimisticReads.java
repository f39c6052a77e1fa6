package dev.redflag.production.datacollider;

import dev.redflag.instrument.classfile.CodeOrigin;
import dev.redflag.production.runtime.sampling.ConflictExcuse;
import dev.redflag.runtime.race.RaceRecord;
import java.lang.instrument.Instrumentation;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * Recognizes the conflicts of an optimistic read of a {@code StampedLock}, which its validation
 * discards. No synchronization has hooks, so every read counts whose stack has a method that begins
 * such a read. Thread-safe.
 */
@NullMarked
final class OptimisticReads implements ConflictExcuse {

  /** Stands for all methods of a class that begins such a read, but whose file cannot be read. */
  private static final String ANY = "*";

  private final Instrumentation instrumentation;

  /** By class, the names of its methods that begin an optimistic read. */
  private final Map<String, Set<String>> methods = new ConcurrentHashMap<>();

  OptimisticReads(Instrumentation instrumentation) {
    this.instrumentation = instrumentation;
  }

  @Override
  public boolean excuses(RaceRecord race) {
    List<StackTraceElement> frames =
        Stream.of(race.current(), race.earlier())
            .filter(access -> !access.write())
            .flatMap(access -> Arrays.stream(access.stack()))
            .toList();
    Class<?>[] loaded = CodeOrigin.loadedClasses(instrumentation);
    if (loaded.length == 0) {
      return !frames.isEmpty(); // In an exiting JVM, nothing shows that a read is not optimistic.
    }
    if (Arrays.stream(loaded)
        .noneMatch(c -> c.getName().equals("java.util.concurrent.locks.StampedLock"))) {
      return false;
    }
    Set<String> unknown = new HashSet<>();
    frames.forEach(frame -> unknown.add(frame.getClassName()));
    unknown.removeAll(methods.keySet());
    for (Class<?> c : loaded) {
      if (unknown.contains(c.getName()) && c.getClassLoader() != null) {
        methods.put(c.getName(), methodsOf(c));
      }
    }
    return frames.stream().anyMatch(this::beginsRead);
  }

  private boolean beginsRead(StackTraceElement frame) {
    Set<String> ofClass = methods.getOrDefault(frame.getClassName(), Set.of());
    return ofClass.contains(frame.getMethodName()) || ofClass.contains(ANY);
  }

  private static Set<String> methodsOf(Class<?> c) {
    if (!LoadedCode.calls(c, name -> name.endsWith("OptimisticRead"))) {
      return Set.of();
    }
    ClassNode code = LoadedCode.parse(c);
    if (code == null) {
      return Set.of(ANY);
    }
    Set<String> found = new HashSet<>();
    for (MethodNode method : code.methods) {
      for (AbstractInsnNode insn : method.instructions) {
        if (insn instanceof MethodInsnNode call && call.name.endsWith("OptimisticRead")) {
          found.add(method.name);
        }
      }
    }
    return Set.copyOf(found);
  }
}
