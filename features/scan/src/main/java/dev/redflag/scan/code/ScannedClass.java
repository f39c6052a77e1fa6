package dev.redflag.scan.code;

import dev.redflag.instrument.effects.CodeStep;
import dev.redflag.instrument.effects.StepReader;
import dev.redflag.instrument.flow.Instructions;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.analysis.AnalyzerException;

/** A class with the steps of its methods. Its name is the internal one. */
public final class ScannedClass extends Declaration {
  public final Map<String, ScannedField> fields = new LinkedHashMap<>();
  public final Map<String, ScannedMethod> methods = new LinkedHashMap<>();
  public final boolean isAnonymous;

  /** Whether it is a private or a local class, which only the code around it can name. */
  final boolean isPrivate;

  /** The name of the top-level class that contains it. */
  public final String nest;

  /** Whether its accesses count. The calls and locks of other classes still do. */
  public final boolean isChecked;

  final byte[] bytes;
  final String sourceFile;

  /** The superclass, and then the interfaces. */
  final List<String> supertypes = new ArrayList<>();

  ScannedClass(byte[] bytes, ClassInputs inputs) {
    this(parse(bytes), bytes, inputs);
  }

  private ScannedClass(ClassNode node, byte[] bytes, ClassInputs inputs) {
    super(node.name, node.access, node.visibleAnnotations, node.invisibleAnnotations);
    this.bytes = bytes;
    isChecked = inputs.checked.contain(name);
    nest = name.contains("$") ? name.substring(0, name.indexOf('$')) : name;
    sourceFile = Objects.requireNonNullElse(node.sourceFile, "Unknown Source");
    isAnonymous =
        !is(Opcodes.ACC_ENUM)
            && node.innerClasses.stream()
                .anyMatch(inner -> inner.innerName == null && inner.name.equals(node.name));
    isPrivate =
        node.innerClasses.stream()
            .filter(inner -> inner.name.equals(node.name) && inner.innerName != null)
            .anyMatch(
                inner -> (inner.access & Opcodes.ACC_PRIVATE) != 0 || inner.outerName == null);
    supertypes.add(Objects.requireNonNullElse(node.superName, ""));
    supertypes.addAll(List.copyOf(node.interfaces));
    for (FieldNode field : node.fields) {
      fields.put(field.name, new ScannedField(this, field));
    }
    for (MethodNode method : node.methods) {
      List<CodeStep> steps = List.of();
      try {
        steps = StepReader.read(name, method, inputs::canonical);
      } catch (AnalyzerException e) {
        if (isChecked) {
          inputs.skipped.add(this + "." + method.name + ": " + e.getMessage());
        }
      }
      methods.put(method.name + method.desc, new ScannedMethod(this, method, steps));
    }
  }

  /** Returns a new copy of the code of a method. */
  MethodNode codeOf(ScannedMethod method) {
    return Objects.requireNonNull(
        Instructions.methodOf(parse(bytes), method.name, method.symbol.descriptor()));
  }

  private static ClassNode parse(byte[] bytes) {
    ClassNode node = new ClassNode();
    new ClassReader(bytes).accept(node, ClassReader.SKIP_FRAMES);
    return node;
  }

  @Override
  public String toString() {
    return name.replace('/', '.');
  }
}
