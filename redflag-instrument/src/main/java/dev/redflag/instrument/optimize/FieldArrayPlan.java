package dev.redflag.instrument.optimize;

import dev.redflag.runtime.site.ClassRecord;
import dev.redflag.runtime.site.FieldRecord;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;

/**
 * The arrays that a method loads from fields, and whose shadows it takes from the injected field
 * next to each. Instances are immutable.
 */
@NullMarked
public final class FieldArrayPlan {
  static final FieldArrayPlan NONE = new FieldArrayPlan(List.of());

  /**
   * A load of an array from a field.
   *
   * @param insn the {@code getfield} instruction
   * @param field the field
   * @param owner the class that declares the field
   * @param straight accesses to the array that straight-line code reaches from the load
   * @param inLoops accesses to the array in loops after the load
   */
  public record Load(
      FieldInsnNode insn,
      FieldRecord field,
      ClassRecord owner,
      List<AbstractInsnNode> straight,
      List<AbstractInsnNode> inLoops) {
    public Load {
      straight = List.copyOf(straight);
      inLoops = List.copyOf(inLoops);
    }
  }

  private final List<Load> loads;
  private final Map<AbstractInsnNode, Load> byInstruction = new HashMap<>();
  private final Map<AbstractInsnNode, Load> byAccess = new HashMap<>();

  FieldArrayPlan(List<Load> loads) {
    this.loads = List.copyOf(loads);
    for (Load load : loads) {
      byInstruction.put(load.insn(), load);
      for (AbstractInsnNode access : load.straight()) {
        byAccess.put(access, load);
      }
    }
  }

  /** Returns the loads, in the order of their first accesses. */
  public List<Load> all() {
    return loads;
  }

  /** Returns the load that a {@code getfield} instruction performs. */
  public @Nullable Load loadAt(FieldInsnNode insn) {
    return byInstruction.get(insn);
  }

  /** Returns the load that supplies the array of an access outside loops. */
  public @Nullable Load loadFor(AbstractInsnNode access) {
    return byAccess.get(access);
  }
}
