package dev.redflag.instrument.weave;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.instrument.Instrumenter;
import dev.redflag.instrument.classfile.RecordedMethod;
import dev.redflag.instrument.config.CallTables;
import dev.redflag.instrument.config.Coverage;
import dev.redflag.instrument.config.Pruning;
import dev.redflag.instrument.config.Scope;
import dev.redflag.instrument.flow.Elements;
import dev.redflag.instrument.optimize.MethodPlan;
import dev.redflag.instrument.testing.Recorder;
import dev.redflag.instrument.testing.WovenLoader;
import dev.redflag.instrument.weave.emit.ClassPlan;
import dev.redflag.instrument.weave.emit.Hooks;
import dev.redflag.runtime.config.ShadowLayout;
import dev.redflag.runtime.site.ClassRecord;
import dev.redflag.runtime.site.ClassRecords;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.MethodInsnNode;

/** The emitters need none of the optional analyses. */
class EmptyPlanTest {
  private static final class Loader extends ClassLoader {
    Loader() {
      super(EmptyPlanTest.class.getClassLoader());
    }

    /** Defines and links a class, which makes the JVM verify it. */
    int link(String name, byte[] bytes) {
      return defineClass(name, bytes, 0, bytes.length).getDeclaredMethods().length;
    }
  }

  @BeforeAll
  static void install() {
    Recorder.install();
  }

  @ParameterizedTest
  @ValueSource(strings = {"CountedLoops", "CoveredAccesses", "FieldArrays", "LocalArrays"})
  void everyArrayAccessIsCheckedWhereItOccurs(String subject) {
    String name = "subject." + subject;
    Loader loader = new Loader();

    byte[] woven = weaveWithEmptyPlans(name, loader);

    assertThat(loader.link(name, woven)).isPositive();
    long accesses = count(WovenLoader.original(name), insn -> Elements.isAccess(insn.getOpcode()));
    assertThat(count(woven, EmptyPlanTest::isPlainArrayCheck)).isPositive().isEqualTo(accesses);
  }

  private static boolean isPlainArrayCheck(AbstractInsnNode insn) {
    return insn instanceof MethodInsnNode call
        && call.owner.equals(Hooks.OWNER)
        && (call.name.equals("readArray") || call.name.equals("writeArray"));
  }

  private static long count(byte[] classFile, Predicate<AbstractInsnNode> test) {
    ClassNode node = new ClassNode();
    new ClassReader(classFile).accept(node, 0);
    return node.methods.stream()
        .flatMap(method -> Arrays.stream(method.instructions.toArray()))
        .filter(test)
        .count();
  }

  private static byte[] weaveWithEmptyPlans(String name, Loader loader) {
    byte[] original = WovenLoader.original(name);
    Scope scope = Scope.standard();
    // The instrumenter registers the class and its injected fields.
    new Instrumenter(scope, ShadowLayout.WORDS, new Coverage(), CallTables.NONE, Pruning.OFF)
        .instrument(loader, name.replace('.', '/'), null, true, original);
    ClassRecord record = ClassRecords.classRecord(name, loader);

    ClassPlan plan =
        new ClassPlan(new RecordedMethod.Reader(original), loader, record, true, scope, Pruning.ON);
    byte[] woven =
        ClassWeaver.weave(
            plan,
            (facts, compact) -> MethodPlan.EMPTY,
            UnaryOperator.identity(),
            true,
            ClassWeaver.Amount.WHOLE,
            WovenLoader.TABLES,
            new ArrayList<>());
    return plan.placeholders().collect(woven).link(record);
  }
}
