package dev.redflag.pairs;

import dev.redflag.instrument.classfile.RecordedMethod;
import dev.redflag.instrument.flow.ValueSources;
import dev.redflag.instrument.jdk.WatchableCalls;
import dev.redflag.pairs.code.CodeSource;
import dev.redflag.pairs.file.ObjectSet;
import dev.redflag.pairs.file.PairGroup;
import dev.redflag.pairs.file.PairSite;
import dev.redflag.pairs.file.Pairs;
import dev.redflag.runtime.site.SiteName;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.LineNumberNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.analysis.AnalyzerException;

/**
 * Groups the calls on JDK objects by the field that holds the object. The sound analysis treats all
 * collections as one variable, which gives far more pairs than runs can test. Calls whose receiver
 * does not come from a field are left out.
 */
@NullMarked
public final class HeldObjects {
  private static final Set<String> ITERATORS = Set.of("iterator", "listIterator");

  /**
   * The analysis lists these as writes too, because of access-ordered maps and {@code
   * Iterator.next}.
   */
  private static final Set<String> READS = Set.of("get", "getOrDefault", "next");

  private record Position(String method, int line, int index) {}

  private record HeldCall(String holder, String called) {}

  private final CodeSource source;
  private final Map<String, Map<Position, HeldCall>> byClass = new HashMap<>();

  private HeldObjects(CodeSource source) {
    this.source = source;
  }

  /**
   * Returns the pairs that RaceChaser can test.
   *
   * @param calls the sites among the pairs that are calls of the JDK
   */
  public static Pairs regroup(CodeSource source, Pairs pairs, Set<SiteName> calls)
      throws IOException {
    HeldObjects objects = new HeldObjects(source);
    List<PairGroup> groups = new ArrayList<>();
    Map<String, Map<List<Object>, PairSite>> byHolder = new TreeMap<>();
    for (PairGroup group : pairs.groups()) {
      groups.add(
          PairGroup.ignoringLocks(
              group.variable(),
              group.sites().stream().filter(site -> !calls.contains(site.name())).toList()));
      for (PairSite site : group.sites()) {
        SiteName name = site.name();
        HeldCall call = calls.contains(name) ? objects.callAt(name) : null;
        if (call != null && !(site.isWrite() && READS.contains(call.called()))) {
          byHolder
              .computeIfAbsent("object in " + call.holder(), key -> new LinkedHashMap<>())
              .merge(
                  List.of(name.className(), positionOf(name)),
                  site.withObjects(ObjectSet.ANY), // The numbers belong to the old variable.
                  (one, other) -> one.isWrite() ? one : other);
        }
      }
    }
    byHolder.forEach(
        (variable, sites) ->
            groups.add(PairGroup.ignoringLocks(variable, List.copyOf(sites.values()))));
    return new Pairs(
        pairs.main(), groups.stream().filter(group -> !group.sites().isEmpty()).toList());
  }

  private static Position positionOf(SiteName name) {
    return new Position(name.method(), name.line(), name.index());
  }

  private @Nullable HeldCall callAt(SiteName name) throws IOException {
    Map<Position, HeldCall> calls = byClass.get(name.className());
    if (calls == null) {
      byte[] classFile = source.program(name.className().replace('.', '/'));
      calls = classFile == null ? Map.of() : callsIn(classFile);
      byClass.put(name.className(), calls);
    }
    return calls.get(positionOf(name));
  }

  private static Map<Position, HeldCall> callsIn(byte[] classFile) {
    Map<Position, HeldCall> calls = new HashMap<>();
    RecordedMethod.Reader reader = new RecordedMethod.Reader(classFile);
    for (RecordedMethod method : reader.methods(ClassReader.SKIP_FRAMES)) {
      addCalls(reader.getClassName(), method, calls);
    }
    return calls;
  }

  private static void addCalls(String owner, RecordedMethod method, Map<Position, HeldCall> calls) {
    AbstractInsnNode[] code = method.instructions.toArray();
    if (Arrays.stream(code)
        .noneMatch(i -> i instanceof MethodInsnNode call && WatchableCalls.isWatchable(call))) {
      return;
    }
    ValueSources sources;
    try {
      sources = ValueSources.of(owner, method);
    } catch (AnalyzerException e) {
      return; // the JVM will not run this method either
    }
    int[] indices = method.indices();
    int line = -1;
    for (int i = 0; i < code.length; i++) {
      if (code[i] instanceof LineNumberNode number) {
        line = number.line;
      } else if (code[i] instanceof MethodInsnNode call && WatchableCalls.isWatchable(call)) {
        String holder = holderOf(call, sources);
        if (holder != null) {
          calls.put(new Position(method.name, line, indices[i]), new HeldCall(holder, call.name));
        }
      }
    }
  }

  /**
   * Follows the receiver of a call back to a field. The {@code next} of an iterator reads its
   * collection.
   */
  private static @Nullable String holderOf(MethodInsnNode call, ValueSources sources) {
    AbstractInsnNode source = sources.onlyProducer(call, Type.getArgumentCount(call.desc));
    if (source instanceof FieldInsnNode field) {
      return field.owner.replace('/', '.') + "." + field.name;
    }
    return (call.name.equals("next")
            && source instanceof MethodInsnNode factory
            && ITERATORS.contains(factory.name)
            && WatchableCalls.isWatchable(factory))
        ? holderOf(factory, sources)
        : null;
  }
}
