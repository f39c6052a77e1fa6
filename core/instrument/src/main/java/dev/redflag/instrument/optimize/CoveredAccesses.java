package dev.redflag.instrument.optimize;

import dev.redflag.instrument.classfile.ClassContext;
import dev.redflag.instrument.classfile.FieldKind;
import dev.redflag.instrument.flow.Elements;
import dev.redflag.instrument.flow.Instructions;
import dev.redflag.instrument.flow.JumpTargets;
import dev.redflag.instrument.flow.MethodFacts;
import dev.redflag.instrument.flow.OperandStack;
import dev.redflag.instrument.flow.Symbol;
import dev.redflag.runtime.site.FieldRecord;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.IincInsnNode;
import org.objectweb.asm.tree.LabelNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.TryCatchBlockNode;
import org.objectweb.asm.tree.VarInsnNode;

/**
 * Finds the accesses of a method that need no check, since the check of another one finds whatever
 * races with them: both are to one location, by one method in one stretch of code that {@linkplain
 * QuietCode cannot synchronize}.
 *
 * <ul>
 *   <li>An access that is made only after another one: after a write where itself is a write, after
 *       either where it is a read.
 *   <li>A read that a write follows on every way, with nothing between that may throw.
 * </ul>
 *
 * <p>Two accesses are to one location where both name the same field, or an element by the same
 * index, and their object or array is in a local variable that nothing has set in between, or in a
 * final field of one that is; or was loaded by one instruction that ran once.
 *
 * <p>For both, sets of locations are followed along the code, as bits: those checked on every way
 * that leads to an instruction, and those written on every way that leads on from it.
 */
final class CoveredAccesses {
  private static final int MAX_INSTRUCTIONS = 4_000;
  private static final int MAX_PLACES = Long.SIZE;
  private static final Symbol ANY_INDEX = new Symbol(1, Symbol.CONSTANT, 0, null);

  /**
   * A location, as far as the code tells it.
   *
   * @param field the field; null for an element
   * @param holder the object or array
   * @param index of the element; null for a field
   */
  private record Place(FieldRecord field, Symbol holder, Symbol index) {
    // The generated methods go through method handles, which are slow in code compiled by C1.
    @Override
    public boolean equals(Object other) {
      return other instanceof Place place
          && field == place.field
          && holder.equals(place.holder)
          && Objects.equals(index, place.index);
    }

    @Override
    public int hashCode() {
      return holder.hashCode() * 31 + (field == null ? index.hashCode() : field.name().hashCode());
    }
  }

  /** An access to a place that has a number. */
  private record Access(int place, boolean write) {
    long bit() {
      return 1L << place;
    }
  }

  private final ClassContext context;
  private final MethodFacts facts;
  private final QuietCode quiet;
  private final Set<AbstractInsnNode> excluded;

  /** Whether all elements of an array are one place. */
  private final boolean wholeArrays;

  private final AbstractInsnNode[] code;
  private final OperandStack<Symbol>[] frames;
  private final boolean[] joins;

  /** The accesses by instruction; null for all that is none. */
  private final Access[] accesses;

  /** The places by number. */
  private final List<Place> places = new ArrayList<>();

  /** What an instruction or a variable that changes makes unknown. */
  private final Map<AbstractInsnNode, Long> ofLoads = new IdentityHashMap<>();

  private final Map<Integer, Long> ofVariables = new HashMap<>();
  private final Map<String, Long> ofFinals = new HashMap<>();

  /** Places whose holder one instruction has loaded: they are followed in straight code alone. */
  private long loaded;

  private final Map<FieldRecord, Integer> finals = new IdentityHashMap<>();
  private final List<String> finalNames = new ArrayList<>();

  private CoveredAccesses(
      ClassContext context,
      MethodFacts facts,
      QuietCode quiet,
      Set<AbstractInsnNode> excluded,
      OperandStack<Symbol>[] frames,
      boolean wholeArrays) {
    this.wholeArrays = wholeArrays;
    this.context = context;
    this.facts = facts;
    this.quiet = quiet;
    this.excluded = excluded;
    this.code = facts.original;
    this.frames = frames;
    this.joins = facts.joins();
    this.accesses = new Access[code.length];
  }

  /**
   * The accesses of a method that is to be woven, whose loops are known.
   *
   * @param excluded array accesses that are not checked where they occur
   * @param wholeArrays whether the detector treats every array as one location
   */
  static Set<AbstractInsnNode> of(
      ClassContext context,
      MethodFacts facts,
      QuietCode quiet,
      Set<AbstractInsnNode> excluded,
      boolean wholeArrays) {
    if (facts.isInitializer()
        || facts.original.length > MAX_INSTRUCTIONS
        || !mayHave(context, facts.original, excluded)) {
      return Set.of();
    }
    OperandStack<Symbol>[] frames = facts.symbols();
    return frames == null
        ? Set.of()
        : new CoveredAccesses(context, facts, quiet, excluded, frames, wholeArrays).find();
  }

  /** A glance: whether two instructions may access one location. */
  private static boolean mayHave(
      ClassContext context, AbstractInsnNode[] code, Set<AbstractInsnNode> excluded) {
    Set<String> names = new HashSet<>();
    int elements = 0;
    for (AbstractInsnNode insn : code) {
      if (insn instanceof FieldInsnNode field && isOfObject(field)) {
        boolean repeated = !names.add(field.name);
        if (repeated && context.kind(field.owner, field.name, field.desc) == FieldKind.PLAIN) {
          return true;
        }
      } else if (Elements.isSureAccess(insn.getOpcode()) && !excluded.contains(insn)) {
        elements++;
      }
    }
    return elements > 1;
  }

  private static boolean isOfObject(FieldInsnNode insn) {
    return insn.getOpcode() == Opcodes.GETFIELD || insn.getOpcode() == Opcodes.PUTFIELD;
  }

  private Set<AbstractInsnNode> find() {
    findAccesses();
    if (places.isEmpty()) {
      return Set.of();
    }
    Set<AbstractInsnNode> covered = Collections.newSetFromMap(new IdentityHashMap<>());
    addFollowing(covered);
    addFollowed(covered);
    return covered;
  }

  // ---- places ----------------------------------------------------------------------------------

  /** Gives numbers to the places that are accessed more than once. */
  private void findAccesses() {
    Place[] all = new Place[code.length];
    Map<Place, Integer> counts = new HashMap<>();
    for (int i = 0; i < code.length; i++) {
      all[i] = frames[i] == null ? null : placeOf(i);
      if (all[i] != null) {
        counts.merge(all[i], 1, Integer::sum);
      }
    }
    Map<Place, Integer> numbers = new HashMap<>();
    for (int i = 0; i < code.length; i++) {
      if (all[i] == null || counts.get(all[i]) == 1) {
        continue;
      }
      Integer number = numbers.get(all[i]);
      if (number == null && places.size() < MAX_PLACES) {
        number = places.size();
        numbers.put(all[i], number);
        places.add(all[i]);
        dependsOn(all[i].holder, 1L << number);
        if (all[i].index != null) {
          dependsOn(all[i].index, 1L << number);
        }
      }
      if (number != null) {
        int opcode = code[i].getOpcode();
        accesses[i] = new Access(number, opcode == Opcodes.PUTFIELD || Elements.isStore(opcode));
      }
    }
  }

  /** The place that an instruction accesses; null where its check is not one for all of them. */
  private Place placeOf(int i) {
    AbstractInsnNode insn = code[i];
    if (facts.barred.contains(insn)) {
      return null;
    }
    OperandStack<Symbol> frame = frames[i];
    if (insn instanceof FieldInsnNode field && isOfObject(field)) {
      if (context.kind(field.owner, field.name, field.desc) != FieldKind.PLAIN) {
        return null;
      }
      int depth = field.getOpcode() == Opcodes.PUTFIELD ? 2 : 1;
      Symbol holder = held(i, depth);
      FieldRecord record = context.declared(field.owner, field.name, field.desc);
      return holder == null ? null : new Place(record, holder, null);
    }
    if (!Elements.isSureAccess(insn.getOpcode()) || excluded.contains(insn)) {
      return null;
    }
    int depth = Elements.depthOfArray(insn.getOpcode());
    Symbol holder = held(i, depth);
    Symbol index = wholeArrays ? ANY_INDEX : frame.peek(depth - 1);
    boolean known = index.variable() != Symbol.UNKNOWN;
    return holder == null || !known ? null : new Place(null, holder, index);
  }

  /**
   * A value by which two instructions can be seen to mean one object; null where they cannot. What
   * is loaded from a final field is named by the field, and all else by the instruction.
   */
  private Symbol held(int i, int depth) {
    Symbol value = frames[i].peek(depth);
    Symbol.Load load = value.load();
    if (load == null) {
      return value.variable() >= 0 ? value : null;
    }
    return isOfFinal(load, i)
        ? new Symbol(1, Symbol.UNKNOWN, finalNumber(load), new Symbol.Load(null, load.base(), null))
        : new Symbol(1, Symbol.UNKNOWN, 0, new Symbol.Load(load.insn(), null, null));
  }

  /**
   * Whether a value that an instruction finds on the stack is what a final field of the object in a
   * variable has now: it was loaded from there just before, by straight code.
   */
  private boolean isOfFinal(Symbol.Load load, int i) {
    if (!(load.insn() instanceof FieldInsnNode field)
        || context.kind(field.owner, field.name, field.desc) != FieldKind.FINAL
        || load.base() == null
        || load.base().load() != null
        || load.base().variable() < 0) {
      return false;
    }
    int from = facts.indexOf(field);
    for (int k = from; k < i; k++) {
      AbstractInsnNode insn = code[k];
      if (joins[k]
          || JumpTargets.hasAny(insn.getOpcode())
          || insn instanceof VarInsnNode store && store.getOpcode() >= Opcodes.ISTORE
          || insn.getOpcode() == Opcodes.PUTFIELD) {
        return false;
      }
    }
    return from < i;
  }

  private int finalNumber(Symbol.Load load) {
    FieldInsnNode field = (FieldInsnNode) load.insn();
    FieldRecord record = context.declared(field.owner, field.name, field.desc);
    Integer number = finals.get(record);
    if (number == null) {
      number = finalNames.size();
      finals.put(record, number);
      finalNames.add(field.name);
    }
    return number;
  }

  /** Notes what a place is found by. */
  private void dependsOn(Symbol value, long bit) {
    Symbol.Load load = value.load();
    if (load == null) {
      if (value.variable() >= 0) {
        ofVariables.merge(value.variable(), bit, (a, b) -> a | b);
      }
    } else if (load.insn() != null) {
      ofLoads.merge(load.insn(), bit, (a, b) -> a | b);
      loaded |= bit;
    } else {
      ofFinals.merge(finalNames.get(value.plus()), bit, (a, b) -> a | b);
      dependsOn(load.base(), bit);
    }
  }

  /** The places that are others, as far as we know, once an instruction has run. */
  private long changedBy(AbstractInsnNode insn) {
    int opcode = insn.getOpcode();
    boolean loads =
        opcode == Opcodes.GETFIELD || opcode == Opcodes.GETSTATIC || opcode == Opcodes.AALOAD;
    long changed = loads ? ofLoads.getOrDefault(insn, 0L) : 0;
    if (insn instanceof IincInsnNode count) {
      changed |= ofVariables.getOrDefault(count.var, 0L);
    } else if (insn instanceof VarInsnNode store && store.getOpcode() >= Opcodes.ISTORE) {
      changed |= ofVariables.getOrDefault(store.var, 0L);
      if (store.getOpcode() == Opcodes.LSTORE || store.getOpcode() == Opcodes.DSTORE) {
        changed |= ofVariables.getOrDefault(store.var + 1, 0L);
      }
    } else if (insn instanceof FieldInsnNode field && field.getOpcode() == Opcodes.PUTFIELD) {
      changed |= ofFinals.getOrDefault(field.name, 0L);
    }
    return changed;
  }

  // ---- accesses that are made only after others ------------------------------------------------

  private void addFollowing(Set<AbstractInsnNode> covered) {
    long[] checked = new long[code.length]; // on every way to an instruction; all where none came
    long[] written = new long[code.length];
    boolean[] reached = new boolean[code.length];
    Arrays.fill(checked, -1);
    Arrays.fill(written, -1);
    BitSet next = new BitSet(code.length);
    reach(0, 0, 0, checked, written, reached, next);
    for (TryCatchBlockNode block : facts.method.tryCatchBlocks) {
      reach(facts.indexOf(block.handler), 0, 0, checked, written, reached, next);
    }
    for (int i = next.nextSetBit(0); i >= 0; i = next.nextSetBit(0)) {
      next.clear(i);
      AbstractInsnNode insn = code[i];
      long c = checked[i];
      long w = written[i];
      if (joins[i]) {
        c &= ~loaded;
        w &= ~loaded;
      }
      if (Instructions.isReal(insn)) {
        if (accesses[i] != null) {
          c |= accesses[i].bit();
          w |= accesses[i].write ? accesses[i].bit() : 0;
        }
        long left = c != 0 && quiet.has(facts.method, insn) ? ~changedBy(insn) : 0;
        c &= left;
        w &= left;
      }
      if (JumpTargets.hasAny(insn.getOpcode())) {
        for (LabelNode target : JumpTargets.of(insn)) {
          reach(facts.indexOf(target), c, w, checked, written, reached, next);
        }
      }
      if (Instructions.fallsThrough(insn.getOpcode()) && i + 1 < code.length) {
        reach(i + 1, c, w, checked, written, reached, next);
      }
    }
    for (int i = 0; i < code.length; i++) {
      Access access = accesses[i];
      if (access != null
          && reached[i]
          && ((access.write ? written[i] : checked[i]) & access.bit()) != 0) {
        covered.add(code[i]);
      }
    }
  }

  private static void reach(
      int to, long c, long w, long[] checked, long[] written, boolean[] reached, BitSet next) {
    long bothChecked = checked[to] & c;
    long bothWritten = written[to] & w;
    if (!reached[to] || bothChecked != checked[to] || bothWritten != written[to]) {
      reached[to] = true;
      checked[to] = bothChecked;
      written[to] = bothWritten;
      next.set(to);
    }
  }

  // ---- reads that writes follow ----------------------------------------------------------------

  private void addFollowed(Set<AbstractInsnNode> covered) {
    long[] follows = new long[code.length]; // written on every way from before an instruction
    for (int i = code.length - 1; i >= 0; i--) {
      AbstractInsnNode insn = code[i];
      long after = -1;
      if (Instructions.fallsThrough(insn.getOpcode())) {
        after = i + 1 < code.length ? follows[i + 1] : 0;
      }
      boolean jumps = JumpTargets.hasAny(insn.getOpcode());
      if (jumps) {
        for (LabelNode target : JumpTargets.of(insn)) {
          int to = facts.indexOf(target);
          after &= to > i ? follows[to] & ~loaded : 0; // a loop may go round for ever
        }
      }
      if (!jumps && !Instructions.fallsThrough(insn.getOpcode())) {
        after = 0;
      }
      if (joins[i]) {
        after &= ~loaded;
      }
      Access access = accesses[i];
      if (access != null && !access.write && (after & access.bit()) != 0) {
        covered.add(insn);
      }
      boolean matters = Instructions.isReal(insn) && (after != 0 || access != null);
      follows[i] = matters ? before(i, after & ~changedBy(insn)) : after;
    }
  }

  /** What is written on every way from before an instruction, by what is so from behind it. */
  private long before(int i, long after) {
    AbstractInsnNode insn = code[i];
    Access access = accesses[i];
    if (insn instanceof FieldInsnNode field && isOfObject(field)) {
      FieldKind kind = context.kind(field.owner, field.name, field.desc);
      if (frames[i] == null || kind != FieldKind.PLAIN && kind != FieldKind.FINAL) {
        return 0;
      }
      int depth = field.getOpcode() == Opcodes.PUTFIELD ? 2 : 1;
      Symbol holder = frames[i].peek(depth);
      long left = isThis(holder) ? after : after & placesIn(held(i, depth));
      return access != null && access.write ? left | access.bit() : left;
    }
    if (Elements.isSureAccess(
        insn.getOpcode())) { // fails for no other that has accessed the same before
      // With whole arrays, the same place may be another element, which may be out of bounds.
      long same = access == null || wholeArrays ? 0 : access.bit();
      return access != null && access.write ? same : after & same;
    }
    return mayThrow(insn) ? 0 : after;
  }

  /** Whether a value is the object that the method was called for, which is never null. */
  private boolean isThis(Symbol value) {
    return value.variable() == 0 && !facts.isStatic() && !facts.losesThis();
  }

  /** The fields of an object: whoever has accessed one knows that it is not null. */
  private long placesIn(Symbol holder) {
    long found = 0;
    for (int p = 0; holder != null && p < places.size(); p++) {
      if (places.get(p).field != null && places.get(p).holder.equals(holder)) {
        found |= 1L << p;
      }
    }
    return found;
  }

  /** Whether an instruction may throw, or do anything but compute and jump. */
  private static boolean mayThrow(AbstractInsnNode insn) {
    int opcode = insn.getOpcode();
    if (opcode == Opcodes.LDC) {
      return !(((LdcInsnNode) insn).cst instanceof Number);
    }
    boolean divides =
        opcode == Opcodes.IDIV
            || opcode == Opcodes.LDIV
            || opcode == Opcodes.IREM
            || opcode == Opcodes.LREM;
    boolean computes =
        opcode <= Opcodes.ALOAD
            || opcode >= Opcodes.ISTORE && opcode <= Opcodes.ASTORE
            || opcode >= Opcodes.POP && opcode <= Opcodes.GOTO
            || opcode == Opcodes.TABLESWITCH
            || opcode == Opcodes.LOOKUPSWITCH
            || opcode == Opcodes.IFNULL
            || opcode == Opcodes.IFNONNULL;
    return divides || !computes;
  }
}
