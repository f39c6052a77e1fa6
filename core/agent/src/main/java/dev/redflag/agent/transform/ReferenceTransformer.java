package dev.redflag.agent.transform;

import dev.redflag.instrument.Instrumenter;
import dev.redflag.instrument.classfile.CodeOrigin;
import dev.redflag.instrument.classfile.ConstantPools;
import dev.redflag.runtime.hook.HiddenClasses;
import org.objectweb.asm.ClassReader;

/**
 * Gives the classes that the JDK makes for method references to their weaver: the calls in them are
 * the program's, though no instruction of its own makes them.
 */
public final class ReferenceTransformer implements HiddenClasses.Weaver {
  private static final int CONSTANT_NAME_AND_TYPE = 12;

  private final Instrumenter instrumenter;

  public ReferenceTransformer(Instrumenter instrumenter) {
    this.instrumenter = instrumenter;
  }

  @Override
  public boolean concerns(Class<?> host, byte[] bytes) {
    return CodeOrigin.isProgram(host) && !callsLambdaBody(bytes);
  }

  /**
   * Returns true if the class only forwards to the body of a lambda expression. That body is a
   * method of the host, and has its own hooks.
   */
  private static boolean callsLambdaBody(byte[] bytes) {
    ClassReader reader = new ClassReader(bytes);
    char[] buffer = new char[reader.getMaxStringLength()];
    for (int i = 1; i < reader.getItemCount(); i++) {
      int offset = reader.getItem(i);
      if (offset != 0
          && reader.readByte(offset - 1) == CONSTANT_NAME_AND_TYPE
          && reader.readUTF8(offset, buffer).startsWith("lambda$")) {
        return true;
      }
    }
    return false;
  }

  @Override
  public byte[] weave(Class<?> host, StackTraceElement[] calls, byte[] bytes) {
    byte[] woven = instrumenter.instrumentReference(host, calls, bytes);

    if (woven != null) {
      HookAccess.grant(host, bytes);
    }
    return woven == null ? null : ConstantPools.restoreEnd(bytes, woven);
  }
}
