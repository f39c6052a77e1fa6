package dev.redflag.instrument.sharing;

import dev.redflag.instrument.classfile.RecordedMethod;
import dev.redflag.instrument.roles.SharedByDesign;
import java.util.List;
import java.util.Set;
import org.objectweb.asm.ClassReader;

/**
 * What a class file shows about the use of its class by several threads.
 *
 * @param superName the internal name of its superclass
 * @param declared the names of all fields that it declares
 * @param synchronizes whether it has code or fields that are meant for several threads
 * @param isNamed false for an anonymous or synthetic class, which no test can use by itself
 * @param location a stack frame for the first line of a typical method; may be empty
 * @param fields the names of the fields that are neither final nor synthetic
 * @param staticState the names of the static fields that hold state, as opposed to constants
 * @param isStateless whether it has neither instance fields nor static state
 * @param usesOthers whether it accesses what may be the shared state of another class
 * @param sharedState if the class is meant to be shared, the fields whose value or contents its
 *     methods change
 */
public record ClassSummary(
    String name,
    String superName,
    Set<String> declared,
    boolean synchronizes,
    boolean isNamed,
    String location,
    List<String> fields,
    Set<String> staticState,
    boolean isStateless,
    boolean usesOthers,
    List<String> sharedState) {

  /** Reads a class file. */
  public static ClassSummary of(RecordedMethod.Reader file, SharedByDesign design) {
    SummaryReader reader = new SummaryReader(file.shape());
    file.accept(reader, ClassReader.SKIP_FRAMES);
    return reader.summary(
        design.isShared(file.shape()) ? ChangedFields.in(file, design) : List.of());
  }

  /** Returns true if a test with two threads should use this class. */
  public boolean isForSeveralThreads() {
    return synchronizes || !sharedState.isEmpty();
  }
}
