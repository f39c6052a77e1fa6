package dev.redflag.instrument.pipeline;

import dev.redflag.instrument.classfile.RecordedMethod;
import dev.redflag.instrument.classfile.WovenClassWriter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * A class as Redflag received it, and the hooks that features have requested. No hook is inserted
 * until all features and the detector have analyzed the code, so none of them can see another's.
 */
public final class ReceivedClass {
  public final RecordedMethod.Reader reader;
  private final Map<String, MethodHooks> hooks = new LinkedHashMap<>();
  private final List<MethodNode> helpers = new ArrayList<>();
  private final Map<Integer, Integer> ordinals = new LinkedHashMap<>();
  private @Nullable ClassNode tree;
  private boolean hasNewField;
  private boolean checksInPlace;

  public ReceivedClass(RecordedMethod.Reader reader) {
    this.reader = reader;
  }

  /** Returns the class, which is parsed at the first call. */
  public ClassNode tree() {
    if (tree == null) {

      boolean hasFrames =
          reader.readUnsignedShort(6) >= Opcodes.V1_6; // The JVM ignores older ones.
      tree = reader.decode(null, hasFrames ? ClassReader.EXPAND_FRAMES : ClassReader.SKIP_FRAMES);
      for (int i = 0; i < tree.methods.size(); i++) {
        MethodNode method = ((RecordedMethod) tree.methods.get(i)).withoutSubroutines();
        tree.methods.set(i, method);
        hooksOf(method);
      }
    }
    return tree;
  }

  /** Returns one feature's view of each method that has code. */
  public List<MethodCode> methods(MethodHooks.Layer layer) {
    List<MethodCode> views = new ArrayList<>();
    for (MethodNode method : tree().methods) {
      if (method.instructions.size() > 0) {
        views.add(new MethodCode(this, method, layer));
      }
    }
    return views;
  }

  /** Returns the hooks of a method, which may also be given as a copy. */
  public MethodHooks hooksOf(MethodNode method) {
    MethodHooks known = hooks.get(method.name.concat(method.desc));
    if (known == null) {
      known = new MethodHooks(method, reader.readUnsignedShort(6) >= Opcodes.V1_6);
      hooks.put(method.name.concat(method.desc), known);
    }
    return known;
  }

  /**
   * Keeps the new hooks and returns true if they fit into every method. Otherwise it withdraws
   * them.
   */
  public boolean tryCommit() {
    boolean fit = true;
    for (MethodHooks method : hooks.values()) {
      fit &= method.fit();
    }
    settle(fit);
    return fit;
  }

  /** Keeps or withdraws the hooks that were requested since the last commit. */
  public void settle(boolean keep) {
    for (MethodHooks method : hooks.values()) {
      method.settle(keep);
    }
  }

  /** Adds a method that hooks call. It is neither analyzed nor instrumented. */
  public void addHelper(MethodNode method) {
    helpers.add(method);
  }

  public void addField(FieldNode field) {
    tree().fields.add(field);
    hasNewField = true;
  }

  /**
   * Keeps the detector from merging or deferring checks, because hooks run between the accesses.
   */
  public void requireChecksInPlace() {
    checksInPlace = true;
  }

  public boolean checksInPlace() {
    return checksInPlace;
  }

  int ordinalOf(int number) {
    Integer known = ordinals.putIfAbsent(number, ordinals.size());
    return known == null ? ordinals.size() - 1 : known;
  }

  /** Returns the {@linkplain MethodCode#number numbers} that the hooks take, by ordinal. */
  public List<Integer> numbers() {
    return new ArrayList<>(ordinals.keySet());
  }

  /**
   * Returns a part of the cache key that identifies the requests. It is empty if there are none.
   */
  public String digest() {
    long digest = 0;
    for (MethodHooks method : hooks.values()) {
      digest = MethodHooks.mix(digest, method.digest());
    }
    return (digest == 0 && !hasNewField)
        ? ""
        : Long.toHexString(
            MethodHooks.mix(digest, (hasNewField ? 2 : 0) + (checksInPlace ? 1 : 0)));
  }

  /** Passes the class to a visitor that inserts the hooks, and the helpers directly to a writer. */
  public synchronized void accept(ClassVisitor visitor, ClassVisitor writer) {
    tree().accept(visitor);
    for (MethodNode helper : helpers) {
      helper.accept(writer);
    }
  }

  /**
   * Returns the class with the requested hooks but without the detector's, or null if there are
   * none.
   */
  public byte @Nullable [] write() {
    if (digest().isEmpty()) {
      return null;
    }
    ClassNode copy = new ClassNode();
    accept(copy, copy);
    for (int i = 0; i < tree().methods.size(); i++) {
      hooksOf(copy.methods.get(i)).insertAll(copy.methods.get(i), null);
    }
    WovenClassWriter writer = new WovenClassWriter(reader);
    copy.accept(writer);
    return writer.toByteArray();
  }
}
