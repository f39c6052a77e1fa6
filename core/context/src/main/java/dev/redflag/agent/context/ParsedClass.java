package dev.redflag.agent.context;

import dev.redflag.instrument.classfile.ClassFiles;
import dev.redflag.instrument.effects.CodeStep;
import dev.redflag.instrument.effects.StepReader;
import dev.redflag.instrument.flow.ValueSources;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.analysis.AnalyzerException;

/**
 * A class file that keeps the analyses of its methods, because many races are in the same few
 * methods. Not safe for use by several threads.
 */
final class ParsedClass extends ClassNode {
  private final Map<MethodNode, Optional<ProgramCode.Code>> values = new HashMap<>();
  private final Map<MethodNode, Optional<List<CodeStep>>> steps = new HashMap<>();
  private final Map<String, Set<String>> counters = new HashMap<>();

  private final Map<MethodNode, FieldChanges> changes = new HashMap<>();

  private ParsedClass() {
    super(Opcodes.ASM9);
  }

  /** Parses the class with a binary name, or returns null if it cannot be read. */
  static @Nullable ParsedClass read(ClassFiles files, String className) {
    return files.parse(className.replace('.', '/'), ClassReader.SKIP_FRAMES, new ParsedClass());
  }

  /** Returns a method with the sources of its values, or null if it cannot be analyzed. */
  ProgramCode.@Nullable Code codeOf(MethodNode method) {
    return values.computeIfAbsent(method, this::traceValues).orElse(null);
  }

  /** Returns the steps of a method, or null if it cannot be analyzed. */
  @Nullable List<CodeStep> stepsOf(MethodNode method) {
    return steps.computeIfAbsent(method, this::readSteps).orElse(null);
  }

  /** Returns what a method does with instance fields. */
  FieldChanges changesOf(MethodNode method) {
    return changes.computeIfAbsent(method, this::readChanges);
  }

  private FieldChanges readChanges(MethodNode method) {
    ProgramCode.Code code = method.instructions.size() == 0 ? null : codeOf(method);
    return code == null ? FieldChanges.NONE : FieldChanges.of(code);
  }

  /** Returns the fields that the methods with a name first reset and then count in. */
  Set<String> countersOf(String method) {
    return counters.computeIfAbsent(method, key -> CallCounters.resetBy(this, key));
  }

  private Optional<ProgramCode.Code> traceValues(MethodNode method) {
    try {
      return Optional.of(new ProgramCode.Code(this, method, ValueSources.of(name, method)));
    } catch (AnalyzerException e) {
      return Optional.empty();
    }
  }

  private Optional<List<CodeStep>> readSteps(MethodNode method) {
    try {
      return Optional.of(StepReader.read(name, method));
    } catch (AnalyzerException e) {
      return Optional.empty();
    }
  }
}
