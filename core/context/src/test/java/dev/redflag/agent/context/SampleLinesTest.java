package dev.redflag.agent.context;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.instrument.classfile.ClassFiles;
import dev.redflag.runtime.race.RaceRecord;
import dev.redflag.runtime.race.RaceRecord.AccessRecord;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.LineNumberNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/** What the code around an access says about its array or object. */
class SampleLinesTest {
  private static final String SAMPLES = ArraySamples.class.getName();

  private static ParsedClass parse(String className) {
    return ParsedClass.read(
        new ClassFiles.OfLoader(ArraySamples.class.getClassLoader()), className);
  }

  @Test
  void eachMethodIsAnalyzedOnce() {
    ParsedClass type = parse(SAMPLES);
    for (MethodNode method : type.methods) {
      assertThat(type.codeOf(method)).isNotNull().isSameAs(type.codeOf(method));
      assertThat(type.stepsOf(method)).isNotNull().isSameAs(type.stepsOf(method));
      assertThat(type.countersOf(method.name)).isSameAs(type.countersOf(method.name));
    }
  }

  /**
   * Returns the frame of a method at its first access to an element, or call of a sample's tool.
   */
  private static StackTraceElement frameOf(String name) {
    String type = name.equals("set") ? SAMPLES + "$Builder" : SAMPLES;
    MethodNode method =
        parse(type).methods.stream()
            .filter(each -> each.name.equals(name))
            .findFirst()
            .orElseThrow();
    int line = 0;
    for (AbstractInsnNode insn : method.instructions) {
      line = insn instanceof LineNumberNode number ? number.line : line;
      if (insn.getOpcode() == Opcodes.IASTORE
          || insn.getOpcode() == Opcodes.IALOAD
          || (insn instanceof MethodInsnNode call && call.name.matches("paint|fill|addAll"))) {
        break;
      }
    }
    return new StackTraceElement(type, name, null, line);
  }

  private static AccessRecord access(boolean write, String methods) {
    StackTraceElement[] stack =
        Stream.of(methods.split(" ", -1))
            .map(SampleLinesTest::frameOf)
            .toArray(StackTraceElement[]::new);
    String operation = methods.endsWith("Jdk") ? "java.util.Arrays.fill" : null;
    return new AccessRecord(
        write, null, "t", new StackTraceElement[0], stack, true, new String[0], operation);
  }

  @ParameterizedTest
  @CsvSource({
    "before, readField, true",
    "before, readGetter, true",
    "beforeInLoop, readField, true",
    "paint beforeByHelper, readField, true",
    "beforeByJdk, readField, true",
    "set, readField, true",
    "before, readPlain, false",
    "after, readField, false",
    "afterInLoop, readField, false",
    "paint afterByHelper, readField, false",
    "paint, readField, false",
    "throughTheField, readField, false"
  })
  void anArrayThatIsFilledBeforeAFinalFieldGetsItIsOnlySuspected(
      String writer, String reader, boolean suspected) {
    RaceRecord race =
        new RaceRecord(
            "fasttrack",
            RaceRecord.LocationKind.ARRAY,
            "int[]",
            0,
            true,
            0,
            null,
            false,
            access(false, reader),
            access(true, writer));
    assertThat(new FrozenArrays(new ProgramCode(SampleLinesTest::parse)).doubt(race) != null)
        .isEqualTo(suspected);
  }

  @ParameterizedTest
  @CsvSource({"addToField, true, dishes", "addToField, false,", "addFromField, true,"})
  void aFieldHoldsTheRacingObjectOnlyIfNoOtherOperandCanBeIt(
      String method, boolean write, String field) {
    HolderSearch.Holder holder =
        new HolderSearch(parse(SAMPLES), frameOf(method))
            .ofOperand("addAll", write, type -> type.getClassName().startsWith("java.util."));
    assertThat(holder == null ? null : holder.name()).isEqualTo(field);
  }
}
