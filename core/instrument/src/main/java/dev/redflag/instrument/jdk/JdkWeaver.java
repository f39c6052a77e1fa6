package dev.redflag.instrument.jdk;

import dev.redflag.happensbefore.ArrayRow;
import dev.redflag.happensbefore.QuietClasses;
import dev.redflag.happensbefore.Row;
import dev.redflag.happensbefore.RuleSet;
import dev.redflag.instrument.classfile.ConstantPools;
import dev.redflag.instrument.classfile.WovenClassWriter;
import dev.redflag.instrument.config.ArrayMethods;
import dev.redflag.instrument.config.CallTables;
import dev.redflag.instrument.config.StateMethods;
import dev.redflag.instrument.link.Placeholders;
import dev.redflag.instrument.link.RelocatableClass;
import dev.redflag.instrument.link.RelocatingTables;
import dev.redflag.runtime.hook.JdkWaits;
import dev.redflag.runtime.jdk.objects.StateClass;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * Weaves the rules into the method bodies of JDK classes, so that a loaded class can be
 * retransformed. Safe for use by several threads once made.
 */
public final class JdkWeaver {
  private final Map<String, ClassRules> classes = new HashMap<>();

  /**
   * Rules of all classes nested in one, but for those with rules of their own; by the outer one.
   */
  private final Map<String, ClassRules> nested = new HashMap<>();

  private final QuietClasses quiet;

  private final StateMethods states;

  /** A weaver of these rules, which become known to the hooks. */
  public JdkWeaver(RuleSet rules, StateMethods states) {
    this.states = states;
    quiet = rules.quiet();
    for (Map.Entry<String, List<Row>> e : rules.byClass().entrySet()) {
      ClassRules of = new ClassRules();
      for (Row row : e.getValue()) {
        of.add(row);
      }
      String name = e.getKey().replace('.', '/');
      if (name.endsWith("$*")) {
        nested.put(name.substring(0, name.length() - 2), of);
      } else {
        classes.put(name, of);
      }
      JdkWaits.cover(e.getKey());
    }
    if (rulesOf(CoveredParking.CONDITION_NODE) == null) {
      classes.put(CoveredParking.CONDITION_NODE, new ClassRules());
    }
    for (ArrayRow row : rules.lockedArrays()) {
      classes.computeIfAbsent(row.className().replace('.', '/'), k -> new ClassRules()).add(row);
    }
    for (String name : quiet.names()) {
      JdkWaits.cover(name.replace('/', '.'));
    }
    for (StateClass state : rules.states()) {
      JdkWaits.cover(state.name());
    }
  }

  /** Whether a class has rules, or is one whose threads park. */
  public boolean concerns(String internalName) {
    return rulesOf(internalName) != null
        || quiet.isQuiet(internalName)
        || SegmentWeaver.concerns(internalName)
        || TraversalPoints.concerns(internalName)
        || internalName.equals(WaitPoints.PARKING);
  }

  /**
   * Whether a class that has no rules waits on monitors: its waits are woven, so that they are
   * counted. Asked for each class of the JDK that is loaded.
   *
   * @param bytes the class file
   */
  public boolean waits(byte[] bytes) {
    return ConstantPools.hasText(bytes, "wait");
  }

  private ClassRules rulesOf(String internalName) {
    ClassRules own = classes.get(internalName);
    int dollar = own == null ? internalName.indexOf('$') : -1;
    return dollar < 0 ? own : nested.get(internalName.substring(0, dollar));
  }

  /**
   * The binary names of the classes that have rules; not all of them are in every JDK. Classes
   * nested in another that have rules through it are not named: {@link #concerns} tells.
   */
  public List<String> classNames() {
    List<String> names = new ArrayList<>(classes.size());
    for (String name : classes.keySet()) {
      names.add(name.replace('/', '.'));
    }
    for (String name : quiet.names()) {
      names.add(name.replace('/', '.'));
    }
    names.add(WaitPoints.PARKING.replace('/', '.'));
    return names;
  }

  /** Weaves a class; null where nothing was woven. */
  public byte[] weave(String internalName, byte[] bytes) {
    return weaveRelocatable(internalName, bytes, false).link(null);
  }

  /** Returns true if a rule names exactly this class. */
  public boolean hasOwnRules(String internalName) {
    return classes.containsKey(internalName);
  }

  /**
   * Weaves a class, and leaves it to the caller to link it.
   *
   * @param entryField whether to apply {@link EntryFieldWeaver} too; the class must have rules
   */
  public RelocatableClass weaveRelocatable(String internalName, byte[] bytes, boolean entryField) {
    if (SegmentWeaver.concerns(internalName)) {
      return RelocatableClass.withoutPlaceholders(SegmentWeaver.weave(bytes));
    } else if (TraversalPoints.concerns(internalName)) {
      return RelocatableClass.withoutPlaceholders(withPoints(internalName, bytes));
    }
    if (rulesOf(internalName) == null && !quiet.isQuiet(internalName)) {
      boolean waits = internalName.equals(WaitPoints.PARKING) || waits(bytes);
      return RelocatableClass.withoutPlaceholders(
          waits ? WaitPoints.weave(internalName, bytes) : null);
    }
    Placeholders placeholders = new Placeholders(new ClassReader(bytes));
    CallTables tables =
        RelocatingTables.of(new CallTables(states, ArrayMethods.NONE), placeholders);
    byte[] woven = weave(internalName, bytes, tables.states(), entryField);
    if (WrappedArrayPoints.concerns(internalName)) {
      woven = withPoints(internalName, woven == null ? bytes : woven);
    }
    return woven == null ? RelocatableClass.UNCHANGED : placeholders.collect(woven);
  }

  /** Adds the hooks of {@link TraversalPoints} or {@link WrappedArrayPoints} to a class. */
  private static byte[] withPoints(String internalName, byte[] bytes) {
    ClassReader reader = new ClassReader(bytes);
    ClassNode code = new ClassNode();
    reader.accept(code, 0);
    for (MethodNode method : code.methods) {
      if (TraversalPoints.concerns(internalName)) {
        TraversalPoints.weave(method);
      } else {
        WrappedArrayPoints.weave(method);
      }
    }
    WovenClassWriter writer = new WovenClassWriter(reader);
    code.accept(writer);
    return writer.toByteArray();
  }

  private byte[] weave(
      String internalName, byte[] bytes, StateMethods relocating, boolean entryField) {
    byte[] ruled = weaveRules(internalName, bytes, relocating, entryField);
    if (!quiet.isQuiet(internalName)) {
      return ruled;
    }
    byte[] muted = QuietWeaver.weave(quiet, internalName, ruled == null ? bytes : ruled);
    return muted == null ? ruled : muted;
  }

  private byte[] weaveRules(
      String internalName, byte[] bytes, StateMethods relocating, boolean entryField) {
    ClassRules rules = rulesOf(internalName);
    if (rules == null) {
      return null;
    }
    ClassReader reader = new ClassReader(bytes);
    WovenClassWriter writer = new WovenClassWriter(reader);

    boolean covered =
        internalName.startsWith("java/util/concurrent/")
            && JdkWaits.covers(internalName.replace('/', '.'));
    CoveredParking parking =
        new CoveredParking(
            WorkerPoints.around(
                entryField ? new EntryFieldWeaver(writer, internalName) : writer, internalName),
            covered ? new CoveredParking.Search().callers(reader, bytes) : Set.of());
    RuleClassVisitor visitor = new RuleClassVisitor(parking, rules, internalName, relocating);
    reader.accept(visitor, 0);
    return entryField || visitor.isWoven() || parking.isWoven() ? writer.toByteArray() : null;
  }
}
