package dev.redflag.instrument.sharing;

import java.util.List;
import java.util.Set;
import org.objectweb.asm.ClassReader;

/**
 * What a class file shows about the use of its class by several threads.
 *
 * @param synchronizes whether it has code or fields that are meant for several threads
 * @param isNamed false for an anonymous or synthetic class, which no test can use by itself
 * @param location a stack frame for the first line of a typical method; may be empty
 * @param fields the names of the fields that are neither final nor synthetic
 * @param staticState the names of the static fields that hold state, as opposed to constants
 * @param isStateless whether it has neither instance fields nor static state
 * @param usesOthers whether it accesses what may be the shared state of another class
 */
public record ClassSummary(
    String name,
    boolean synchronizes,
    boolean isNamed,
    String location,
    List<String> fields,
    Set<String> staticState,
    boolean isStateless,
    boolean usesOthers) {

  /** Reads a class file. */
  public static ClassSummary of(byte[] bytes) {
    SummaryReader reader = new SummaryReader();
    new ClassReader(bytes).accept(reader, ClassReader.SKIP_FRAMES);
    return reader.summary();
  }
}
