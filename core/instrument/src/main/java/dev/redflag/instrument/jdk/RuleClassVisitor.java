package dev.redflag.instrument.jdk;

import dev.redflag.happensbefore.ArrayEffect;
import dev.redflag.happensbefore.ArrayEffect.Kind;
import dev.redflag.instrument.config.StateMethods;
import dev.redflag.instrument.flow.SpareLocals;
import dev.redflag.runtime.jdk.arrays.LockedArrays;
import java.util.List;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.MethodNode;

/** Weaves the rules of one class into its methods. */
final class RuleClassVisitor extends ClassVisitor {
  private final ClassRules rules;
  private final String className;
  private final StateMethods states;
  private boolean woven;

  RuleClassVisitor(ClassVisitor next, ClassRules rules, String className, StateMethods states) {
    super(Opcodes.ASM9, next);
    this.rules = rules;
    this.className = className;
    this.states = states;
  }

  /** Whether anything was woven. */
  boolean isWoven() {
    return woven;
  }

  @Override
  public MethodVisitor visitMethod(
      int access, String name, String descriptor, String signature, String[] exceptions) {
    MethodVisitor next = super.visitMethod(access, name, descriptor, signature, exceptions);
    if ((access & (Opcodes.ACC_ABSTRACT | Opcodes.ACC_NATIVE)) != 0) {
      return next;
    }
    boolean bridge = (access & Opcodes.ACC_BRIDGE) != 0;
    boolean special = bridge || name.startsWith("<");
    WovenRule rule = bridge ? null : rules.ruleOf(name, descriptor, special);
    List<ClassRules.PointRule> points = rules.pointsIn(name, descriptor);
    ArrayEffect locked = bridge ? null : rules.lockedArray(name, descriptor);
    boolean monitors = rules.monitors() && !special;
    boolean isStatic = (access & Opcodes.ACC_STATIC) != 0;
    MethodVisitor v = next;
    if (!monitors && locked == null) {
      woven |= rule != null || !points.isEmpty();
      if (rule != null) {
        v =
            rule.cell() != null
                ? new CellWeaver(v, isStatic, descriptor, rule)
                : new RuleWeaver(v, isStatic, name.equals("<init>"), descriptor, rule);
      }
      if (points.isEmpty() && !rules.callsBack()) {
        return v;
      }
    }
    MethodVisitor to = v;
    // Reads a method whole, since the weaver of its inside must know how many locals it has.
    return new MethodNode(Opcodes.ASM9, access, name, descriptor, null, exceptions) {
      @Override
      public void visitEnd() {
        if (monitors) {
          weaveSynchronized(this, locked, to);
        } else if (locked != null) { // It accesses an array under a lock, and has no other rule.
          woven |= weaveLocked(this, locked, className);
          SpareLocals.clear(this, maxLocals);
          accept(MonitorRanges.correcting(this, to));
        } else {
          MethodVisitor out = SpareLocals.clearing(this, MonitorRanges.correcting(this, to));
          accept(new PointWeaver(out, isStatic, maxLocals, rules, points));
        }
      }
    };
  }

  /** Weaves a method of a synchronized class. */
  private void weaveSynchronized(MethodNode method, ArrayEffect locked, MethodVisitor next) {
    woven = true;
    boolean isStatic = (method.access & Opcodes.ACC_STATIC) != 0;
    boolean locks = (method.access & Opcodes.ACC_SYNCHRONIZED) != 0;
    MethodVisitor out = SpareLocals.clearing(method, MonitorRanges.correcting(method, next));
    MonitorPoints points =
        new MonitorPoints(out, isStatic, locks, method.maxLocals, className, states);
    points.given(method.name, method.desc);
    if (locked != null) {
      weaveLocked(method, locked, className);
    }
    method.accept(points);
  }

  private static boolean weaveLocked(MethodNode method, ArrayEffect effect, String className) {
    boolean woven = LockedArrayPoints.weave(method, effect);
    if (woven && effect.kind() == Kind.READ) {
      LockedArrays.add(className.replace('/', '.'));
    }
    return woven;
  }
}
