package dev.redflag.instrument;

import dev.redflag.instrument.cache.ClassCache;
import dev.redflag.instrument.cache.WovenClass;
import dev.redflag.instrument.classfile.ClassContext;
import dev.redflag.instrument.classfile.ClassFiles;
import dev.redflag.instrument.classfile.ClassShape;
import dev.redflag.instrument.classfile.LateFinals;
import dev.redflag.instrument.classfile.Members;
import dev.redflag.instrument.classfile.RecordedMethod;
import dev.redflag.instrument.classfile.SkippedAccesses;
import dev.redflag.instrument.config.AnnotatedCode;
import dev.redflag.instrument.config.CallTables;
import dev.redflag.instrument.config.Coverage;
import dev.redflag.instrument.config.Optimization;
import dev.redflag.instrument.config.PlainAtomicPackages;
import dev.redflag.instrument.config.Pruning;
import dev.redflag.instrument.config.Scope;
import dev.redflag.instrument.link.RelocatableClass;
import dev.redflag.instrument.mode.fast.FastHookCalls;
import dev.redflag.instrument.mode.fast.FastPlanner;
import dev.redflag.instrument.optimize.MethodPlanner;
import dev.redflag.instrument.optimize.Optimizer;
import dev.redflag.instrument.pipeline.ReceivedClass;
import dev.redflag.instrument.sharing.SharingWeaver;
import dev.redflag.instrument.weave.ClassWeaver;
import dev.redflag.instrument.weave.emit.ClassPlan;
import dev.redflag.runtime.config.ShadowLayout;
import dev.redflag.runtime.site.ClassRecord;
import dev.redflag.runtime.site.ClassRecords;
import dev.redflag.runtime.site.FieldRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassTooLargeException;
import org.objectweb.asm.MethodTooLargeException;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/**
 * Weaves hooks into the classes of the program: class bytes in, woven bytes out, a pure function
 * but for the classes and sites that it registers in the runtime. Safe for use by several threads.
 */
public final class Instrumenter {
  /** The features that add their own hooks to one class. */
  public interface Features {
    /** Lets each feature analyze the class and request hooks. The class is registered by now. */
    ReceivedClass requestHooks(RecordedMethod.Reader reader);

    /** Reports that the class loads without any hooks. */
    void reportFailure(Throwable error);
  }

  /** The newest version of class files that the library reads. */
  private static final int NEWEST_VERSION = Opcodes.V28;

  private final Scope scope;
  private final ShadowLayout layout;
  private final Coverage coverage;
  private final CallTables tables;
  private final Pruning pruning;
  private final AnnotatedCode annotated;

  /** The accesses that are checked; null where all are. */
  private final Selection selection;

  private final boolean fast;

  /** Null if classes are not cached. */
  private final ClassCache cache;

  private final PlainAtomicPackages plainAtomics;

  public Instrumenter(
      Scope scope, ShadowLayout layout, Coverage coverage, CallTables tables, Pruning pruning) {
    this.scope = scope;
    this.layout = layout;
    this.coverage = coverage;
    this.tables = tables;
    this.pruning = pruning;
    this.plainAtomics = new PlainAtomicPackages();
    this.annotated = new AnnotatedCode(List.of());
    this.selection = null;
    this.fast = false;
    this.cache = null;
  }

  private Instrumenter(
      Instrumenter base,
      Pruning pruning,
      AnnotatedCode annotated,
      Selection selection,
      boolean fast,
      ClassCache cache) {
    this.scope = base.scope;
    this.layout = base.layout;
    this.coverage = base.coverage;
    this.tables = base.tables;
    this.plainAtomics = base.plainAtomics;
    this.pruning = pruning;
    this.annotated = annotated;
    this.selection = selection;
    this.fast = fast;
    this.cache = cache;
  }

  /** This instrumenter, which also notes the annotations of the classes that it weaves. */
  public Instrumenter noting(AnnotatedCode annotations) {
    return new Instrumenter(this, pruning, annotations, selection, fast, cache);
  }

  /**
   * An instrumenter that checks some accesses only: whatever the scope says of their classes, and
   * each, though another one may tell the same.
   */
  public Instrumenter selecting(Selection accesses) {
    return new Instrumenter(this, Pruning.OFF, annotated, accesses, fast, cache);
  }

  /** Returns an instrumenter that takes classes from a cache, and stores them there. */
  public Instrumenter caching(ClassCache classes) {
    return new Instrumenter(this, pruning, annotated, selection, fast, classes);
  }

  /** Returns an instrumenter for fast mode. */
  public Instrumenter forFastMode() {
    return new Instrumenter(this, Pruning.OFF, annotated, selection, true, cache);
  }

  /** Returns an instrumenter that adds hooks only at synchronization. */
  public Instrumenter checkingNothing() {
    Instrumenter base = new Instrumenter(scope.excludingAll(), layout, coverage, tables, pruning);
    return new Instrumenter(base, pruning, annotated, null, fast, cache);
  }

  /** An instrumenter that leaves out nothing; for classes whose own methods order threads. */
  public Instrumenter withoutPruning() {
    return new Instrumenter(this, Pruning.OFF, annotated, selection, fast, cache);
  }

  /**
   * Weaves a class outside the JDK.
   *
   * @param loader its defining loader; null for the boot loader
   * @param internalName its name, with slashes
   * @param redefined the class where it is loaded already and is retransformed or redefined, else
   *     null
   * @param addMembers whether a class that is loaded now may be given members; one that is loaded
   *     already keeps those that it has
   * @param bytes the class file
   * @return the woven class file, or null where the class is left as it is
   */
  public byte[] instrument(
      ClassLoader loader,
      String internalName,
      Class<?> redefined,
      boolean addMembers,
      byte[] bytes) {
    return instrument(loader, internalName, redefined, addMembers, false, null, bytes, null);
  }

  /**
   * Weaves a class whose origin is known.
   *
   * @param dependency whether the class comes from a dependency of the project
   * @param files finds its superclasses; null if no final field is to be checked
   * @param features null if only the detector adds hooks
   * @see #instrument(ClassLoader, String, Class, boolean, byte[])
   */
  public byte[] instrument(
      ClassLoader loader,
      String internalName,
      Class<?> redefined,
      boolean addMembers,
      boolean dependency,
      ClassFiles files,
      byte[] bytes,
      Features features) {
    String className = internalName.replace('/', '.');
    Scope.Verdict verdict = scope.of(className, dependency);
    try {
      if (verdict == Scope.Verdict.UNTOUCHED) {
        return features == null ? null : features.requestHooks(reader(bytes)).write();
      }
      return weave(
          loader,
          redefined,
          addMembers,
          bytes,
          verdict == Scope.Verdict.WHOLE,
          dependency,
          files,
          features);
    } catch (RuntimeException | LinkageError | StackOverflowError e) {
      if (e instanceof IllegalArgumentException) {
        coverage.untouched(className, "its class file is not understood: " + e.getMessage());
      } else {
        coverage.failed(className, "it could not be instrumented: " + e);
      }
      if (features != null) {
        features.reportFailure(e);
      }
      return null;
    }
  }

  /**
   * Weaves a hidden class if it is one that the JDK makes for a method reference or a lambda: calls
   * in it are those of the class that holds the reference, and stand where it stands.
   *
   * @param host the class that holds it
   * @param calls the calls that led to its linkage, innermost first
   * @param bytes the class file
   * @return the woven class file, or null where there is nothing to weave
   */
  public byte[] instrumentReference(Class<?> host, StackTraceElement[] calls, byte[] bytes) {
    String className = host.getName();
    ClassRecord record = ClassRecords.classRecord(className, host.getClassLoader());
    Scope.Verdict verdict = scope.of(className, record != null && record.dependency);
    RecordedMethod.Reader reader = new RecordedMethod.Reader(bytes);
    if (verdict == Scope.Verdict.UNTOUCHED || record == null || !isReference(reader, className)) {
      return null;
    }
    List<Integer> hiddenUses = new ArrayList<>();
    ClassPlan plan =
        ClassPlan.ofReference(
            reader,
            host.getClassLoader(),
            record,
            verdict == Scope.Verdict.WHOLE && selection == null,
            loggingScope(hiddenUses),
            place(className, calls));
    plan.checkAtomicCalls(plainAtomics.contains(host.getClassLoader(), className));
    try {
      ReceivedClass received = new ReceivedClass(reader);
      if (record.use != null && record.use.hasUserField) {
        SharingWeaver.weaveReference(received, record.use);
      }
      plan.include(received.digest().isEmpty() ? null : received);
      return link(weave(plan, false, hiddenUses), record, received.numbers());
    } catch (RuntimeException | LinkageError | StackOverflowError e) {
      coverage.failed(className, "a method reference could not be instrumented: " + e);
      return null;
    }
  }

  /** By the name that the JDK's metafactory gives. */
  private static boolean isReference(ClassReader reader, String host) {
    return (reader.getAccess() & Opcodes.ACC_SYNTHETIC) != 0
        && reader.getClassName().startsWith(host.replace('.', '/') + "$$Lambda");
  }

  /** Where a class stands in a call chain; an unknown line of it where it does not. */
  private static StackTraceElement place(String className, StackTraceElement[] calls) {
    for (StackTraceElement call : calls) {
      if (call.getClassName().equals(className)) {
        return new StackTraceElement(
            className, call.getMethodName(), call.getFileName(), call.getLineNumber());
      }
    }
    return new StackTraceElement(className, "(method reference)", null, -1);
  }

  private byte[] weave(
      ClassLoader loader,
      Class<?> redefined,
      boolean addMembers,
      byte[] bytes,
      boolean checked,
      boolean dependency,
      ClassFiles files,
      Features features) {
    RecordedMethod.Reader reader;
    ClassShape shape;
    try {
      reader = reader(bytes);
      shape = reader.shape();
    } catch (IndexOutOfBoundsException e) {
      throw new IllegalArgumentException("it is cut off or damaged", e);
    }
    for (ClassShape.Mark mark : shape.marks) {
      annotated.note(mark.descriptor(), mark.element());
    }
    if (reader.getSuperName() != null) {
      scope.hidden().loads(shape.className(), reader.getSuperName().replace('/', '.'));
    }
    SkippedAccesses.restrictFor(shape, reader, checked, dependency);
    if (shape.isModule() || shape.isWoven(reader)) {
      return null;
    } else if (shape.isEmpty()) {
      return features == null ? null : features.requestHooks(reader).write();
    }
    ClassPlan.Accesses selected = selection == null ? null : selection.of(shape.className(), bytes);
    boolean checks = selection == null ? checked : selected != null;
    ClassRecord record = record(reader, loader, shape, redefined, addMembers, checks, files);
    record.dependency = dependency;
    boolean members = redefined == null ? addMembers : hasMembers(redefined, record);
    if (checks) {
      plainAtomics.examine(loader, shape.className(), bytes);
    }
    boolean atomics = checks && plainAtomics.contains(loader, shape.className());
    ReceivedClass received =
        features == null ? new ReceivedClass(reader) : features.requestHooks(reader);
    String requests = received.digest();
    ClassCache.Lookup lookup = null;
    if (cache != null && selection == null) {
      ClassContext context = new ClassContext(shape, loader, record);
      String key =
          cache.key(
              context.internalName(),
              bytes,
              settings(context, checks, members, atomics).concat(requests));
      lookup = cache.find(key, context, tables.arrays());
      if (lookup.woven() != null) {
        return link(lookup.woven(), record, received.numbers());
      }
    }
    List<Integer> hiddenUses = new ArrayList<>();
    Pruning allowed =
        (received.checksInPlace() && !requests.isEmpty())
            ? pruning.without(Optimization.COUNTED_LOOPS).without(Optimization.COVERED_ACCESSES)
            : pruning;
    ClassPlan plan =
        new ClassPlan(reader, loader, record, checks, loggingScope(hiddenUses), allowed);
    plan.include(requests.isEmpty() ? null : received);
    plan.checkAtomicCalls(atomics);
    WovenClass woven =
        weave(
            selection == null
                ? plan
                : plan.of(checks ? selected : (method, descriptor, index) -> false),
            members,
            hiddenUses);
    if (lookup != null) {
      cache.store(lookup, plan.context(), woven);
    }
    return link(woven, record, received.numbers());
  }

  private static RecordedMethod.Reader reader(byte[] bytes) {
    int version = (bytes[6] & 0xff) << 8 | bytes[7] & 0xff;
    if (version > NEWEST_VERSION) {
      throw new IllegalArgumentException("version " + version + " is newer than " + NEWEST_VERSION);
    }
    return new RecordedMethod.Reader(bytes);
  }

  private ClassRecord record(
      RecordedMethod.Reader reader,
      ClassLoader loader,
      ClassShape shape,
      Class<?> redefined,
      boolean addMembers,
      boolean checked,
      ClassFiles files) {
    ClassRecord known = ClassRecords.classRecord(shape.className(), loader);
    if (known != null) {
      return known;
    }
    boolean examines = files != null && checked && !fast && selection == null;
    LateFinals late = examines ? LateFinals.of(reader, shape, loader, files) : LateFinals.NONE;
    Members.Planned planned =
        Members.plan(
            shape,
            layout,
            fast,
            selection == null ? (name, descriptor) -> checked : selection::mayAccess,
            late.fields(),
            addMembers && redefined == null);
    ClassRecord made =
        ClassRecords.register(
            shape.className(),
            loader,
            planned.fields(),
            planned.sideMember(),
            shape.traits() | (planned.entryField() ? ClassRecord.HAS_ENTRY_FIELD : 0),
            shape.comparedFields(reader));
    made.leaksThis = late.leaksThis();
    made.superName = examines ? reader.getSuperName() : null;
    if (redefined != null && ClassRecords.isInitialized(redefined)) {
      made.initialised = true;
    }
    coverage.woven(checked);
    return made;
  }

  /** Whether a class was given its members when it was loaded. */
  private static boolean hasMembers(Class<?> loaded, ClassRecord record) {
    List<String> names = Members.names(record);
    return !names.isEmpty() && ClassRecords.hasMember(loaded, names.get(0));
  }

  /** Returns the scope for one class, which logs the rules for generated code that apply to it. */
  private Scope loggingScope(List<Integer> hiddenUses) {
    return scope.knowing(scope.hidden().loggingTo(hiddenUses), scope.unmodelled());
  }

  /** Returns what, besides the options, decides how a class is instrumented. */
  private String settings(ClassContext context, boolean checks, boolean members, boolean atomics) {
    StringBuilder text = new StringBuilder();
    text.append(checks ? 'c' : '-').append(members ? 'm' : '-').append(atomics ? 'a' : '-');
    text.append(context.record().isOfLibrary() ? 'l' : '-');
    text.append(fast ? 'f' : '-').append(pruning.wholeArrays() ? 'w' : '-');
    for (Optimization optimization : Optimization.values()) {
      text.append(pruning.has(optimization) ? 'o' : '-');
    }
    for (FieldRecord field : context.record().fields) {
      if (field.isLateFinal()) {
        text.append(field.ordinal()).append(',');
      }
    }
    return text.append(layout.name()).toString();
  }

  /** Weaves as much as the limits of the class file allow. */
  private WovenClass weave(ClassPlan plan, boolean members, List<Integer> hiddenUses) {
    if (fast) {
      plan.omitInlineWords();
    }
    MethodPlanner planner =
        fast
            ? new FastPlanner()
            : new Optimizer(plan.context(), plan.reader(), plan.pruning(), plan.isSelective());
    UnaryOperator<MethodVisitor> output = fast ? FastHookCalls::new : UnaryOperator.identity();
    String reason = null;
    for (ClassWeaver.Amount amount : ClassWeaver.Amount.values()) {
      List<Coverage.Lightened> lightened = new ArrayList<>();
      try {
        byte[] woven = ClassWeaver.weave(plan, planner, output, members, amount, tables, lightened);
        RelocatableClass code =
            woven == null ? RelocatableClass.UNCHANGED : plan.placeholders().collect(woven);
        return new WovenClass(code, reason, lightened, hiddenUses);
      } catch (ClassTooLargeException e) {
        reason = "with our hooks its constant pool would be too large";
      } catch (MethodTooLargeException e) {
        reason = "with our hooks a method would be too large";
      }
    }
    throw new IllegalStateException(reason);
  }

  /** Reports what is not checked in a class, and links it. */
  private byte[] link(WovenClass woven, ClassRecord record, List<Integer> hookNumbers) {
    if (woven.unchecked() != null) {
      coverage.untouched(record.name, woven.unchecked());
    }
    for (Coverage.Lightened method : woven.lightened()) {
      coverage.lightened(method);
    }
    scope.hidden().count(woven.hiddenUses());
    return woven.code().link(record, hookNumbers);
  }
}
