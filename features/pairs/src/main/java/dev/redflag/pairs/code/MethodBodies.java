package dev.redflag.pairs.code;

import dev.redflag.instrument.classfile.RecordedMethod;
import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.BiConsumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/** Reads the instructions of methods again, because {@link MethodCode} keeps only a summary. */
@NullMarked
public final class MethodBodies {
  private MethodBodies() {}

  /** Passes each of the methods that has code to {@code action}, with its instructions. */
  public static void forEach(
      CodeSource source, Set<MethodCode> methods, BiConsumer<MethodCode, RecordedMethod> action)
      throws IOException {
    Set<ClassCode> classes = new LinkedHashSet<>();
    methods.stream().filter(MethodCode::hasCode).forEach(method -> classes.add(method.owner()));
    for (ClassCode owner : classes) {
      RecordedMethod.Reader reader = new RecordedMethod.Reader(source.program(owner.name()));
      reader.accept(
          new ClassVisitor(Opcodes.ASM9) {
            @Override
            public @Nullable MethodVisitor visitMethod(
                int access, String name, String descriptor, String signature, String[] thrown) {
              MethodCode method = owner.method(name + descriptor);
              if (method == null || !method.hasCode() || !methods.contains(method)) {
                return null;
              }
              return new RecordedMethod(reader, access, name, descriptor, signature, thrown) {
                @Override
                public void visitEnd() {
                  action.accept(method, this);
                }
              };
            }
          },
          ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
    }
  }
}
