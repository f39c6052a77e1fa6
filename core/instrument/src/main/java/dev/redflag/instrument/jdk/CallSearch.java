package dev.redflag.instrument.jdk;

import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Opcodes;

/**
 * Finds the methods that may make certain calls, without decoding their code. A weaver can let ASM
 * copy all other methods. An operand may look like a call, so the result can contain too much.
 */
@NullMarked
abstract class CallSearch {
  private static final int CONSTANT_METHOD = 10;
  private static final int CONSTANT_INTERFACE_METHOD = 11;

  /** Returns true if calls of a method are wanted. The owner is an internal name. */
  abstract boolean matches(String owner, String name);

  /** Returns the name and descriptor, concatenated, of each method that may make such a call. */
  final Set<String> callers(ClassReader reader, byte[] classFile) {
    char[] buffer = new char[reader.getMaxStringLength()];
    Set<String> callers = new HashSet<>();
    boolean[] wanted = new boolean[reader.getItemCount()];
    boolean any = false;
    for (int i = 1; i < wanted.length; i++) {
      int item = reader.getItem(i);
      int tag = item == 0 ? 0 : classFile[item - 1];
      if (tag == CONSTANT_METHOD || tag == CONSTANT_INTERFACE_METHOD) {
        int nameAndType = reader.getItem(reader.readUnsignedShort(item + 2));
        wanted[i] = matches(reader.readClass(item, buffer), reader.readUTF8(nameAndType, buffer));
        any |= wanted[i];
      }
    }
    if (!any) {
      return callers;
    }
    int at = startOfMethods(reader) + 2;
    for (int left = reader.readUnsignedShort(at - 2); left > 0; left--) {
      int end = endOfMember(reader, at);
      if (mayCall(classFile, at, end, wanted)) {
        callers.add(reader.readUTF8(at + 2, buffer) + reader.readUTF8(at + 4, buffer));
      }
      at = end;
    }
    return callers;
  }

  /** Skips the interfaces and the fields (JVMS 4.1). */
  private static int startOfMethods(ClassReader reader) {
    int at = reader.header + 8 + 2 * reader.readUnsignedShort(reader.header + 6) + 2;
    for (int left = reader.readUnsignedShort(at - 2); left > 0; left--) {
      at = endOfMember(reader, at);
    }
    return at;
  }

  private static int endOfMember(ClassReader reader, int start) {
    int at = start + 8;
    for (int left = reader.readUnsignedShort(start + 6); left > 0; left--) {
      at += 6 + reader.readInt(at + 2);
    }
    return at;
  }

  private static boolean mayCall(byte[] bytes, int from, int to, boolean[] wanted) {
    for (int i = from; i < to - 2; i++) {
      int opcode = bytes[i] & 0xff;
      if (opcode >= Opcodes.INVOKEVIRTUAL && opcode <= Opcodes.INVOKEINTERFACE) {
        int constant = ((bytes[i + 1] & 0xff) << 8) | (bytes[i + 2] & 0xff);
        if (constant < wanted.length && wanted[constant]) {
          return true;
        }
      }
    }
    return false;
  }
}
