package dev.redflag.twins.round;

import dev.redflag.instrument.classfile.ClassFiles;
import dev.redflag.instrument.flow.Instructions;
import dev.redflag.runtime.work.ToolPackages;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.AnnotationNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.FieldNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.LineNumberNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TypeInsnNode;
import org.objectweb.asm.tree.analysis.Analyzer;
import org.objectweb.asm.tree.analysis.AnalyzerException;
import org.objectweb.asm.tree.analysis.BasicInterpreter;
import org.objectweb.asm.tree.analysis.BasicValue;

/**
 * Follows test doubles (mocks, fakes and lambdas of tests) through bytecode, and notices when one
 * is stored in shared state. Where it cannot read the code, it goes by the names of methods.
 */
final class DoubleFlow {
  /*
   * An abstract value says what a reference may be: a double or an object built around one, an
   * object that the test has created, or one that existed before. All test code is interpreted, and
   * other code if it receives a double or if the origin of its result matters.
   */

  private static final int MOCKED = 1;
  private static final int FRESH = 2;
  private static final int SHARED = 4;

  private static final int MAX_DEPTH = 12;

  private static final String COROUTINES = "kotlinx/coroutines/";

  /** How many nested calls of main code are followed to find the origin of a result. */
  private static final int RESULT_DEPTH = 2;

  private static final Pattern MOCK_FACTORIES =
      Pattern.compile("(mock|spy)k?(\\$default)?|(create\\w*|nice|strict)Mock|newProxyInstance");
  private static final Pattern FACTORIES =
      Pattern.compile("(create|new|build)((?!Or[A-Z])[A-Z]\\w*)?|builder|\\w*(to|new)Builder");
  private static final Pattern MOCK_MARKS =
      Pattern.compile(".*[/$](Inject)?(Mock|Spy)(ito(Spy)?)?(Bean|K)?;");
  private static final Pattern FAKE_NAMES =
      Pattern.compile(".*(Fake|Mock|Stub|Dummy|Spy|Recording|InMemory|No[oO]p)[^/]*");
  private static final Pattern JDK_STORES =
      Pattern.compile("set\\w*|put\\w*|replace|push|addFirst|(lazy|\\w+And)Set");
  private static final Pattern UNKNOWN_STORES =
      Pattern.compile("(set|put|use|register|install|replace|swap|override|bind|inject)([A-Z].*)?");
  private static final Pattern REFLECTIVE_STORES =
      Pattern.compile(
          ".*\\.((set|write\\w*)Field(Value)?|setInternalState)"
              + "|java/lang/(reflect/(Field\\.set|Method\\.invoke)|invoke/(VarHandle\\.\\w*[sS]et\\w*|MethodHandle\\.invoke\\w*))");

  /** An object whose class has no other supertypes cannot stand in for a collaborator. */
  private static final Set<String> VALUE_TYPES =
      Set.of(
          "java/lang/Object",
          "java/lang/Record",
          "java/lang/Comparable",
          "java/lang/Cloneable",
          "java/io/Serializable",
          "kotlin/coroutines/jvm/internal/ContinuationImpl");

  /** A reference. Its source is the allocation or the string constant that it certainly is. */
  private static final class Ref extends BasicValue {
    final int kinds;
    final @Nullable AbstractInsnNode source;

    Ref(int kinds, @Nullable AbstractInsnNode source) {
      super(BasicValue.REFERENCE_VALUE.getType());
      this.kinds = kinds;
      this.source = source;
    }

    @Override
    public boolean equals(@Nullable Object other) {
      return other instanceof Ref ref && kinds == ref.kinds && Objects.equals(source, ref.source);
    }

    @Override
    public int hashCode() {
      return kinds;
    }
  }

  /**
   * An instruction of test code that stores or passes on an object.
   *
   * @param way the field or the method through which it does so
   * @param line its file and line
   * @param targets the kinds of the objects in which it stores a double; 0 if it passes on none
   */
  private record Use(
      AbstractInsnNode insn, String way, String line, int targets, boolean isInTestMethod) {}

  private record Call(MethodNode method, List<Integer> arguments) {}

  /** What a call returns, and the kinds of the objects in which it stores a double. */
  private static final class Effect {
    int result;
    int targets;
  }

  private final ClassFiles files;
  private final Set<String> testClasses;
  private final Predicate<String> isAmongTests;
  private final Map<String, ClassNode> classes = new HashMap<>();
  private final Map<String, Boolean> testCode = new HashMap<>();
  private final Map<Call, Effect> effects = new HashMap<>();

  /** What the fields of test code hold, by their names. */
  private final Map<String, Integer> fields = new HashMap<>();

  /** By allocation, what its object has received. */
  private final IdentityHashMap<AbstractInsnNode, Integer> contents = new IdentityHashMap<>();

  private final Set<Use> uses = new LinkedHashSet<>();
  private boolean inTestMethod;
  private boolean hasMocks;
  private boolean learned;

  /** What a field without a known assignment holds; nothing until all assignments are known. */
  private int unassigned;

  /**
   * Creates the analysis, given the classes of the test instances and what marks other test code.
   */
  DoubleFlow(ClassFiles files, Set<String> testClasses, Predicate<String> isAmongTests) {
    this.files = files;
    this.testClasses = testClasses;
    this.isAmongTests = isAmongTests;
  }

  /** Starts a pass. In the last one, a field that no code has assigned counts as injected. */
  void startPass(boolean isLast) {
    unassigned = isLast ? SHARED : 0;
    learned = false;
    effects.clear();
    inTestMethod = false;
  }

  /** Forgets what was learned about another test. */
  void startTest() {
    fields.clear();
    contents.clear();
    hasMocks = false;
  }

  void forgetSwaps() {
    uses.clear();
    effects.clear();
  }

  /**
   * Reports that the callbacks around a test have been interpreted, and that its method follows.
   */
  void startTestMethod() {
    inTestMethod = true;
    effects.clear();
  }

  /**
   * Returns the line of the first store of a double that the twins may share, if there is one. They
   * may share an object of the test too, which matters if the test replaces the double in it.
   */
  @Nullable String firstSwap() {
    return firstLine(use -> (use.targets & SHARED) != 0 || restoresOf(use).findAny().isPresent());
  }

  /** Returns the line of a swap that one twin could undo at the wrong time, if there is one. */
  @Nullable String firstUndoneSwap() {
    return firstLine(use -> (use.targets & SHARED) != 0 && isUndoneEarly(use));
  }

  private @Nullable String firstLine(Predicate<Use> condition) {
    return uses.stream()
        .filter(use -> use.targets != 0)
        .filter(condition)
        .map(Use::line)
        .findFirst()
        .orElse(null);
  }

  private Stream<Use> restoresOf(Use swap) {
    return uses.stream().filter(use -> use.targets == 0 && use.way.equals(swap.way));
  }

  private boolean isUndoneEarly(Use swap) {
    return (swap.isInTestMethod && keepsMeansToUndo(swap.insn))
        || restoresOf(swap).anyMatch(use -> swap.isInTestMethod || followsAction(use.insn));
  }

  /** Returns true if the test keeps a result that may be the earlier object, or may restore it. */
  private boolean keepsMeansToUndo(AbstractInsnNode insn) {
    if (!(insn instanceof MethodInsnNode call) || call.getNext().getOpcode() == Opcodes.POP) {
      return false;
    }
    Type result = Type.getReturnType(call.desc);
    return List.of(Type.getArgumentTypes(call.desc)).contains(result)
        || (result.getSort() == Type.OBJECT
            && Stream.concat(
                    Stream.of(result.getInternalName()),
                    classOf(result.getInternalName()).interfaces.stream())
                .anyMatch(name -> name.matches("java/.*(Closeable|Runnable)")));
  }

  /** Returns true if a method has main code do something else before an instruction. */
  private boolean followsAction(AbstractInsnNode insn) {
    return Stream.iterate(insn.getPrevious(), Objects::nonNull, AbstractInsnNode::getPrevious)
        .anyMatch(
            each ->
                each instanceof MethodInsnNode call
                    && call.desc.endsWith(")V")
                    && !call.name.equals("<init>")
                    && !isLibrary(call.owner)
                    && !isTestCode(call.owner)
                    && !UNKNOWN_STORES.matcher(call.name).matches());
  }

  /** Returns true if this pass has found a fact that earlier code may depend on. */
  boolean hasLearned() {
    return learned;
  }

  /** Interprets a method that a test framework calls. */
  void enter(ClassNode type, MethodNode method) {
    List<Integer> arguments = new ArrayList<>();
    if ((method.access & Opcodes.ACC_STATIC) == 0) {
      arguments.add(FRESH);
    }
    List<AnnotationNode>[] marks = method.visibleParameterAnnotations;
    for (int i = 0; i < Type.getArgumentCount(method.desc); i++) {
      arguments.add((marks != null && i < marks.length && marksMock(marks[i])) ? MOCKED : SHARED);
    }
    interpret(type, new Call(method, arguments), 0, 0);
  }

  /** Returns a class without members if its file cannot be read. */
  ClassNode classOf(String name) {
    return classes.computeIfAbsent(
        name,
        key ->
            Objects.requireNonNullElseGet(
                files.parse(key, ClassReader.SKIP_FRAMES), ClassNode::new));
  }

  /** Returns true for a class of the JDK, of a language's runtime, or of a test library. */
  static boolean isLibrary(String name) {
    return name.startsWith("java/")
        || name.startsWith("kotlin/")
        || name.startsWith(COROUTINES)
        || name.startsWith("io/mockk/")
        || name.startsWith("[")
        || ToolPackages.TEST_LIBRARIES.match(name.replace('/', '.'));
  }

  private boolean isTestCode(String name) {
    return testCode.computeIfAbsent(
        name,
        key ->
            testClasses.stream().anyMatch(test -> (key + '$').startsWith(test + '$'))
                || (!isLibrary(key) && isAmongTests.test(key)));
  }

  private boolean isInFileOfTest(String name) {
    String file = classOf(name).sourceFile;
    return file != null
        && testClasses.stream().anyMatch(test -> file.equals(classOf(test).sourceFile));
  }

  private static boolean marksMock(@Nullable List<AnnotationNode> marks) {
    return marks != null
        && marks.stream().anyMatch(mark -> MOCK_MARKS.matcher(mark.desc).matches());
  }

  private Effect interpret(ClassNode type, Call call, int depth, int resultDepth) {
    Effect effect = effects.get(call);
    if (effect == null) {
      effect = new Effect();
      effects.put(call, effect);
      try {
        new Analyzer<>(new Step(type, call, effect, depth, resultDepth))
            .analyze(type.name, call.method);
      } catch (AnalyzerException e) {
        effect.targets = SHARED;
      }
    }
    return effect;
  }

  /** Interprets one call. */
  private final class Step extends BasicInterpreter {
    private final ClassNode type;
    private final boolean inTest;
    private final Call call;
    private final Effect effect;
    private final int depth;
    private final int resultDepth;
    private int parameters;

    /** The kinds of the objects in which the current instruction has stored a double. */
    private int targets;

    Step(ClassNode type, Call call, Effect effect, int depth, int resultDepth) {
      super(Opcodes.ASM9);
      this.type = type;
      this.inTest = isTestCode(type.name);
      this.call = call;
      this.effect = effect;
      this.depth = depth;
      this.resultDepth = resultDepth;
    }

    private int kindsOf(BasicValue value) {
      return value instanceof Ref ref ? ref.kinds | contents.getOrDefault(ref.source, 0) : 0;
    }

    private BasicValue as(BasicValue plain, int kinds) {
      return (plain != null && plain.isReference()) ? new Ref(kinds, null) : plain;
    }

    @Override
    public BasicValue newParameterValue(boolean isInstanceMethod, int local, Type type) {
      int index = parameters++;
      return as(newValue(type), index < call.arguments.size() ? call.arguments.get(index) : SHARED);
    }

    @Override
    public BasicValue merge(BasicValue one, BasicValue other) {
      if (one.isReference() && other.isReference()) {
        return (one instanceof Ref && one.equals(other))
            ? one
            : new Ref(kindsOf(one) | kindsOf(other), null);
      }
      return super.merge(one, other);
    }

    @Override
    public BasicValue newOperation(AbstractInsnNode insn) throws AnalyzerException {
      BasicValue plain = super.newOperation(insn);
      if (insn instanceof TypeInsnNode created) {
        return new Ref(isFake(created.desc) ? FRESH | MOCKED : FRESH, insn);
      } else if (insn instanceof FieldInsnNode field) {
        return as(plain, SHARED | (isTestCode(field.owner) ? kindsOf(field) & MOCKED : 0));
      } else if (insn instanceof LdcInsnNode constant && plain.isReference()) {
        return new Ref(constant.cst instanceof Type ? SHARED : 0, insn);
      }
      return as(plain, 0);
    }

    private boolean isFake(String name) {
      if (!inTest
          || isLibrary(name)
          || (!isTestCode(name) && !FAKE_NAMES.matcher(name).matches() && !isInFileOfTest(name))) {
        return false;
      }
      ClassNode created = classOf(name);
      return Stream.concat(created.interfaces.stream(), Stream.ofNullable(created.superName))
          .anyMatch(parent -> !VALUE_TYPES.contains(parent));
    }

    private int kindsOf(FieldInsnNode field) {
      int kinds = fields.getOrDefault(field.name, 0);
      for (ClassNode type = classOf(field.owner);
          type.superName != null;
          type = classOf(type.superName)) {
        for (FieldNode declared : type.fields) {
          if (declared.name.equals(field.name) && declared.visibleAnnotations != null) {
            kinds |= marksMock(declared.visibleAnnotations) ? MOCKED : 0;
            for (AnnotationNode mark : declared.visibleAnnotations) {
              kinds |= mark.desc.endsWith("/InjectMocks;") ? FRESH : 0;
              kinds |= mark.desc.matches(".*/(Autowired|Inject|Resource);") ? SHARED : 0;
            }
          }
        }
      }
      return kinds == 0 ? unassigned : kinds;
    }

    @Override
    public BasicValue unaryOperation(AbstractInsnNode insn, BasicValue value)
        throws AnalyzerException {
      BasicValue plain = super.unaryOperation(insn, value);
      if (insn instanceof FieldInsnNode field && insn.getOpcode() == Opcodes.PUTSTATIC) {
        if (isTestCode(field.owner)) {
          assign(field, value);
        }
        // Each set-up may assign a static field of the tests again.
        store(null, isTestCode(field.owner) ? FRESH : SHARED, kindsOf(value));
        noteUse(insn, field.owner + '.' + field.name, kindsOf(value));
        return plain;
      } else if (insn instanceof FieldInsnNode field) {
        return as(plain, isTestCode(field.owner) ? kindsOf(field) : (kindsOf(value) & ~MOCKED));
      }
      return switch (insn.getOpcode()) {
        case Opcodes.CHECKCAST -> value;
        case Opcodes.ANEWARRAY -> new Ref(FRESH, insn);
        default -> as(plain, FRESH);
      };
    }

    private void assign(FieldInsnNode field, BasicValue value) {
      int known = fields.getOrDefault(field.name, 0);
      learned |= (kindsOf(value) & ~known) != 0;
      fields.put(field.name, known | kindsOf(value));
    }

    @Override
    public BasicValue binaryOperation(AbstractInsnNode insn, BasicValue first, BasicValue second)
        throws AnalyzerException {
      if (insn instanceof FieldInsnNode field && isTestCode(field.owner)) {
        assign(field, second);
      } else if (insn instanceof FieldInsnNode field) {
        store(first, kindsOf(first), kindsOf(second));
        noteUse(insn, field.owner + '.' + field.name, kindsOf(second));
      }
      return as(super.binaryOperation(insn, first, second), kindsOf(first));
    }

    @Override
    public BasicValue ternaryOperation(
        AbstractInsnNode insn, BasicValue array, BasicValue index, BasicValue value)
        throws AnalyzerException {
      store(array, kindsOf(array), kindsOf(value));
      targets &= SHARED;
      noteUse(insn, "[]", (kindsOf(array) & SHARED) == 0 ? 0 : kindsOf(value));
      return super.ternaryOperation(insn, array, index, value);
    }

    private void store(@Nullable BasicValue target, int targetKinds, int stored) {
      if ((stored & MOCKED) != 0) {
        targets |= (targetKinds & SHARED) == 0 ? FRESH : SHARED;
        hold(target, MOCKED);
      }
    }

    private void hold(@Nullable BasicValue target, int kinds) {
      if (target instanceof Ref ref && ref.source instanceof TypeInsnNode) {
        int known = contents.getOrDefault(ref.source, 0);
        learned |= (kinds & ~known) != 0;
        contents.put(ref.source, known | kinds);
      }
    }

    /** Ends an instruction, given the kinds of what it has stored or passed on. */
    private void noteUse(AbstractInsnNode insn, String way, int passed) {
      if (inTest && (targets != 0 || (passed != 0 && (passed & MOCKED) == 0))) {
        uses.add(new Use(insn, way, lineOf(insn), targets, inTestMethod));
      }
      effect.targets |= targets;
      targets = 0;
    }

    private String lineOf(AbstractInsnNode insn) {
      for (AbstractInsnNode each = insn; each != null; each = each.getPrevious()) {
        if (each instanceof LineNumberNode number) {
          return type.sourceFile + ':' + number.line;
        }
      }
      return type.name.replace('/', '.') + '.' + call.method.name;
    }

    @Override
    public void returnOperation(AbstractInsnNode insn, BasicValue value, BasicValue expected) {
      effect.result |= kindsOf(value);
    }

    @Override
    public BasicValue naryOperation(AbstractInsnNode insn, List<? extends BasicValue> values)
        throws AnalyzerException {
      BasicValue plain = super.naryOperation(insn, values);
      List<Integer> kinds = values.stream().map(this::kindsOf).toList();
      if (insn instanceof MethodInsnNode method) {
        int result = invoke(method, values, kinds, plain != null && plain.isReference());
        int passed = union(kinds, insn.getOpcode() == Opcodes.INVOKESTATIC ? 0 : 1);
        noteUse(insn, wayOf(method.owner + '.' + method.name + method.desc, values), passed);
        return as(plain, result);
      } else if (insn instanceof InvokeDynamicInsnNode lambda
          && lambda.bsmArgs.length > 1
          && lambda.bsmArgs[1] instanceof Handle body) {
        if (inTest) {
          List<Integer> arguments = new ArrayList<>(kinds);
          int count =
              Type.getArgumentCount(body.getDesc())
                  + (body.getTag() == Opcodes.H_INVOKESTATIC ? 0 : 1);
          while (arguments.size() < count) { // Its callers are unknown.
            arguments.add(hasMocks ? SHARED | MOCKED : SHARED);
          }
          if (body.getTag() != Opcodes.H_NEWINVOKESPECIAL) {
            follow(body.getOwner(), body.getName(), body.getDesc(), arguments, resultDepth);
            noteUse(insn, body.getOwner() + '.' + body.getName() + body.getDesc(), 0);
          }
        }
        return as(plain, FRESH | (inTest ? MOCKED : union(kinds, 0) & MOCKED));
      }
      return as(plain, FRESH);
    }

    /** Returns the kinds of the result. */
    private int invoke(
        MethodInsnNode method,
        List<? extends BasicValue> values,
        List<Integer> kinds,
        boolean hasResult) {
      boolean isStatic = method.getOpcode() == Opcodes.INVOKESTATIC;
      int passed = union(kinds, isStatic ? 0 : 1);
      boolean passesDouble = (passed & MOCKED) != 0;
      String name = method.owner + '.' + method.name;
      if (REFLECTIVE_STORES.matcher(name).matches() && kinds.size() > (isStatic ? 0 : 1)) {
        int first = isStatic ? 0 : 1;
        // A null or missing target stands for a static field.
        int target =
            (kinds.get(first) & FRESH) == 0 || kinds.size() == first + 1
                ? SHARED
                : kinds.get(first);
        int stored = union(kinds, Math.min(first + 1, kinds.size() - 1));
        store(values.get(first), target, stored);
        return SHARED;
      } else if (method.owner.startsWith("io/mockk/")
          || (isLibrary(method.owner) && MOCK_FACTORIES.matcher(method.name).matches())) {
        learned |= !hasMocks;
        hasMocks = true;
        return FRESH | MOCKED;
      } else if (method.name.equals("<init>")) {
        hold(values.get(0), passed & MOCKED);
      }
      int usual =
          isStatic ? (isLibrary(method.owner) ? FRESH | passed : SHARED) : (kinds.get(0) & ~MOCKED);
      if (method.owner.startsWith(COROUTINES)) {
        return values.stream().map(this::resultOfBlock).reduce(usual & ~MOCKED, (a, b) -> a | b);
      } else if (name.matches(".*(ThreadLocal|ContextHolder)\\.\\w+")) {
        return usual; // Each twin has its own.
      } else if (isLibrary(method.owner)) {
        if (method.owner.startsWith("java/")
            && JDK_STORES.matcher(method.name).matches()
            && !kinds.isEmpty()) {
          store(values.get(0), isStatic ? SHARED : kinds.get(0), passed);
          targets &= SHARED; // The twins share no collection that a test has created.
        }
        return usual;
      }
      boolean isCertain = passesDouble || isTestCode(method.owner);
      Effect callee = null;
      if (isCertain || (hasResult && resultDepth < RESULT_DEPTH)) {
        callee =
            follow(
                method.owner,
                method.name,
                method.desc,
                kinds,
                isCertain ? resultDepth : resultDepth + 1);
      }
      if (callee == null && UNKNOWN_STORES.matcher(method.name).matches() && passesDouble) {
        store(values.get(0), isStatic ? SHARED : kinds.get(0), passed);
      } else if (method.name.equals("<init>")) {
        targets &= SHARED; // Two new objects do not replace each other's parts.
      }
      return callee == null ? resultOfUnread(method, kinds, usual) : callee.result;
    }

    /** Without its code, the name and the type of a method must show where its result is from. */
    private int resultOfUnread(MethodInsnNode method, List<Integer> kinds, int usual) {
      boolean isFluent =
          method.getOpcode() != Opcodes.INVOKESTATIC
              && method.desc.endsWith(")L" + method.owner + ';');
      if (FACTORIES.matcher(method.name).matches() && !method.name.contains("If")) {
        return FRESH | (usual & MOCKED);
      }
      return (isFluent && method.owner.endsWith("Builder")) ? kinds.get(0) : usual;
    }

    /** A coroutine builder runs its block, and passes on the result. It keeps no double. */
    private int resultOfBlock(BasicValue argument) {
      if (argument instanceof Ref ref && ref.source instanceof TypeInsnNode block) {
        String descriptor = "(Ljava/lang/Object;)Ljava/lang/Object;";
        Effect body =
            follow(block.desc, "invokeSuspend", descriptor, List.of(FRESH, 0), resultDepth);
        return body == null ? 0 : body.result;
      }
      return 0;
    }

    /** The names among the arguments distinguish the fields that one reflective method sets. */
    private String wayOf(String method, List<? extends BasicValue> values) {
      StringBuilder way = new StringBuilder(method);
      for (BasicValue value : values) {
        if (value instanceof Ref ref && ref.source instanceof LdcInsnNode constant) {
          way.append(' ').append(constant.cst);
        }
      }
      return way.toString();
    }

    /** Interprets the method that a class declares or inherits. Returns null if it has no code. */
    private @Nullable Effect follow(
        String owner, String name, String descriptor, List<Integer> kinds, int nextResultDepth) {
      for (String next = owner;
          next != null && !isLibrary(next) && depth < MAX_DEPTH;
          next = classOf(next).superName) {
        MethodNode method = Instructions.methodOf(classOf(next), name, descriptor);
        if (method != null) {
          if (method.instructions.size() == 0) {
            return null;
          }
          Effect callee =
              interpret(classOf(next), new Call(method, kinds), depth + 1, nextResultDepth);
          targets |= callee.targets;
          return callee;
        }
      }
      return null;
    }
  }

  private static int union(List<Integer> kinds, int from) {
    return kinds.stream().skip(from).reduce(0, (one, other) -> one | other);
  }
}
