package dev.redflag.instrument.weave.emit;

import dev.redflag.instrument.classfile.ClassContext;
import dev.redflag.instrument.classfile.RecordedMethod;
import dev.redflag.instrument.config.Pruning;
import dev.redflag.instrument.config.Scope;
import dev.redflag.instrument.link.Placeholders;
import dev.redflag.instrument.pipeline.ReceivedClass;
import dev.redflag.runtime.site.ClassRecord;
import org.objectweb.asm.tree.MethodNode;

/** What is to be checked in the class that is being woven. */
public final class ClassPlan {
  private final RecordedMethod.Reader reader;
  private final ClassContext context;
  private final Placeholders placeholders;
  private final ClassSites sites;
  private final boolean checked;
  private final Scope scope;
  private final Pruning pruning;

  /** Where the method reference stands that the class is made for; null for all other classes. */
  private final StackTraceElement reference;

  /** The accesses that are checked, where not all are; else null. */
  private Accesses selected;

  private ReceivedClass received;
  private boolean checksAtomicCalls;
  private boolean inlinesWords = true;

  /** Some accesses of a class. */
  public interface Accesses {
    /** Whether they have the one at that bytecode index of a method. */
    boolean has(String method, String descriptor, int index);
  }

  /** A plan for a class, in which accesses are checked or not. */
  public ClassPlan(
      RecordedMethod.Reader reader,
      ClassLoader loader,
      ClassRecord record,
      boolean checked,
      Scope scope,
      Pruning pruning) {
    this(reader, loader, record, checked, scope, pruning, null);
  }

  /**
   * A plan for the class that the JDK makes for a method reference: only what its method calls is
   * woven, and stands where the reference does.
   *
   * @param host the record of the class that holds the reference
   * @param reference where it stands
   */
  public static ClassPlan ofReference(
      RecordedMethod.Reader reader,
      ClassLoader loader,
      ClassRecord host,
      boolean checked,
      Scope scope,
      StackTraceElement reference) {
    return new ClassPlan(reader, loader, host, checked, scope, Pruning.OFF, reference);
  }

  private ClassPlan(
      RecordedMethod.Reader reader,
      ClassLoader loader,
      ClassRecord record,
      boolean checked,
      Scope scope,
      Pruning pruning,
      StackTraceElement reference) {
    this.reader = reader;
    this.reference = reference;
    this.scope = scope;
    this.pruning = pruning;
    this.checked = checked;
    this.context = new ClassContext(reader.shape(), loader, record);
    this.placeholders = new Placeholders(reader);
    this.sites = new ClassSites(record, placeholders, reference);
  }

  /** Returns the reader of the class, which keeps the strings that earlier passes have decoded. */
  public RecordedMethod.Reader reader() {
    return reader;
  }

  /** What is known about the class and about the classes that it names. */
  public ClassContext context() {
    return context;
  }

  /** Returns the placeholders for the numbers that the class's hooks receive. */
  public Placeholders placeholders() {
    return placeholders;
  }

  /** Returns true if the class is optimized, which usually needs expanded frames. */
  public boolean isOptimized() {
    return checked && !pruning.optimizations().isEmpty();
  }

  /** The registry for the sites of the class. */
  public ClassSites sites() {
    return sites;
  }

  public String className() {
    return context.record().name;
  }

  /** Whether a method's accesses are checked. */
  public boolean checks(String method) {
    return checked
        && scope.watches(className(), isReference() ? reference.getMethodName() : method);
  }

  /** This plan, by which of all accesses these alone are checked. */
  public ClassPlan of(Accesses accesses) {
    selected = accesses;
    return this;
  }

  /** Makes the hooks load the shadow words themselves, which keeps the woven code small. */
  public void omitInlineWords() {
    inlinesWords = false;
  }

  /** Returns whether woven code loads the shadow words of a field and passes them to its hook. */
  public boolean inlinesWords() {
    return inlinesWords;
  }

  /** Whether single accesses are checked, and not all. */
  public boolean isSelective() {
    return selected != null;
  }

  /** Whether an access is checked, where those of its method are. */
  boolean checks(MethodNode method, int index) {
    return selected == null || selected.has(method.name, method.desc, index);
  }

  /** Whether the class is one that the JDK makes for a method reference. */
  public boolean isReference() {
    return reference != null;
  }

  /** What is checked, counted, and left alone. */
  public Scope scope() {
    return scope;
  }

  /** Returns true if the atomic accesses of the atomic classes are checked too. */
  public boolean checksAtomicCalls() {
    return checksAtomicCalls;
  }

  /** Sets whether the atomic accesses of the atomic classes are checked too. */
  public void checkAtomicCalls(boolean check) {
    checksAtomicCalls = check;
  }

  /** The optimizations that are enabled for the class. */
  public Pruning pruning() {
    return pruning;
  }

  /** Adds the hooks that features have requested. */
  public void include(ReceivedClass requests) {
    received = requests;
  }

  /** Returns the class with the hooks that features have requested, or null if there are none. */
  public ReceivedClass received() {
    return received;
  }
}
