package dev.redflag.pairs.code;

import dev.redflag.instrument.classfile.RecordedMethod;
import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.BiConsumer;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.ClassReader;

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
      for (RecordedMethod body : reader.methods(ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES)) {
        MethodCode method = owner.method(body.name + body.desc);
        if (method != null && method.hasCode() && methods.contains(method)) {
          action.accept(method, body);
        }
      }
    }
  }
}
