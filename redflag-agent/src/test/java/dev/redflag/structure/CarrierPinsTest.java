package dev.redflag.structure;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.agent.lifecycle.CarrierPins;
import dev.redflag.runtime.thread.OwnPackages;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/** No hook reaches a monitor of the runtime, or of the JDK's locked classes, without a pin. */
class CarrierPinsTest {
  /** These classes take a monitor or park inside. */
  private static final String BLOCKING =
      "java/util/(Hashtable|Vector|concurrent/.*)|java/lang/StringBuffer|java/io/PrintStream";

  @Test
  void everyMonitorIsEnteredWhilePinned() {
    List<String> pinned = new ArrayList<>();
    List<String> unpinned = new ArrayList<>();
    for (ClassNode original : BootClasses.read()) {
      if (OwnPackages.isUnscheduledRuntime(original.name.replace('/', '.'))) {
        for (MethodNode method : transformed(original).methods) {
          if (mayBlock(method)) {
            (method.name.endsWith(CarrierPins.SUFFIX) ? pinned : unpinned)
                .add(original.name + "." + method.name);
          }
        }
      }
    }

    assertThat(pinned).contains("dev/redflag/runtime/shadow/Sweeper.add" + CarrierPins.SUFFIX);
    assertThat(unpinned).isEmpty();
  }

  /** The verifier accepts the wrong kind of method reference; only the call itself fails. */
  @Test
  void aWrapperRefersToTheMethodOfAnInterfaceAsSuch() {
    List<String> interfaces = new ArrayList<>();
    for (ClassNode original : BootClasses.read()) {
      boolean isInterface = (original.access & Opcodes.ACC_INTERFACE) != 0;
      for (MethodNode method : transformed(original).methods) {
        for (AbstractInsnNode instruction : method.instructions) {
          if (instruction instanceof MethodInsnNode call
              && call.name.endsWith(CarrierPins.SUFFIX)) {
            assertThat(call.itf).as(call.owner + "." + call.name).isEqualTo(isInterface);
            if (isInterface) {
              interfaces.add(call.owner);
            }
          }
        }
      }
    }

    assertThat(interfaces).contains("dev/redflag/runtime/race/RaceSink");
  }

  private static ClassNode transformed(ClassNode original) {
    ClassWriter writer = new ClassWriter(0);
    original.accept(writer);
    byte[] bytes = CarrierPins.pin(writer.toByteArray());
    if (bytes == null) {
      return original;
    }
    ClassNode result = new ClassNode();
    new ClassReader(bytes).accept(result, 0);
    return result;
  }

  private static boolean mayBlock(MethodNode method) {
    for (AbstractInsnNode instruction : method.instructions) {
      if (instruction.getOpcode() == Opcodes.MONITORENTER
          || (instruction instanceof MethodInsnNode call && call.owner.matches(BLOCKING))) {
        return true;
      }
    }
    return (method.access & Opcodes.ACC_SYNCHRONIZED) != 0;
  }
}
