package dev.redflag.instrument.sharing;

import dev.redflag.instrument.classfile.ClassFiles;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.AnnotationNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.LineNumberNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * Decides when an application calls a method. Annotations and interfaces are the strongest
 * evidence, then the method's code, and then its name. Safe for use by several threads.
 */
public final class MethodPurposes {
  /** When an application calls a method. */
  public enum Purpose {
    /** At any time, and in several threads at once. */
    OPERATION,
    /** To configure an object or a class: the method only stores its arguments or constants. */
    SETTER,
    /** Before it shares the object, or after the last use. */
    LIFECYCLE,
    /** Beside other operations, but never beside itself, like a scheduled task. */
    SERIAL,
    /** Perhaps only during start-up. The code does not show it. */
    MAYBE_START_UP
  }

  private static final Pattern SERVES_REQUESTS =
      Pattern.compile("\\w+Mapping|GET|POST|PUT|PATCH|DELETE|Async");
  private static final Set<String> CALLBACKS =
      Set.of(
          "PostConstruct",
          "PreDestroy",
          "Autowired",
          "Inject",
          "Resource",
          "Value",
          "Bean",
          "Activate",
          "Deactivate");
  private static final Set<String> TASKS = Set.of("Scheduled", "Schedules", "Schedule");
  private static final Set<String> SINGLETONS =
      Set.of(
          "Component",
          "Service",
          "Repository",
          "Controller",
          "RestController",
          "Configuration",
          "Singleton",
          "ApplicationScoped");

  /** Matches the simple name of a framework's type, and a method that a container calls once. */
  private static final Pattern INHERITED_CALLBACKS =
      Pattern.compile(
          "(\\w*Servlet|\\w*Filter(Bean)?)\\.init\\w*|ServletContextListener\\.context\\w+|\\w+Aware\\.set\\w+"
              + "|SmartInitializingSingleton\\.after\\w+|\\w*Lifecycle\\.stop|Bean\\w*PostProcessor\\.postProcess\\w+");

  private static final Pattern RUNNERS = Pattern.compile("(CommandLine|Application)Runner\\.run");
  private static final Pattern START_EVENTS =
      Pattern.compile(
          "/(Application(Ready|Started)|Context(Refreshed|Closed)|Startup|Shutdown)Event;");
  private static final Pattern LIFECYCLE_NAMES =
      Pattern.compile(
          "init|initiali[sz]e|set[uU]p|afterPropertiesSet|postConstruct|start|stop|close|destroy|dispose|shutdown");
  private static final Pattern START_UP_NAMES =
      Pattern.compile("init|initiali[sz]e|set[uU]p|configure|main");
  private static final Pattern SETTING_VERBS =
      Pattern.compile(
          "(set|init|initiali[sz]e|configure|load|reset|clear|enable|disable)([A-Z_$].*)?");
  private static final Pattern REGISTRY_VERBS =
      Pattern.compile(
          "(set|configure|(un|de)?register|(un)?install|use)([A-Z_$].*)?|enable|disable|reset|clear");

  private final ClassFiles files;
  private final Map<String, ClassNode> classes = Collections.synchronizedMap(new HashMap<>());
  private final PlainSetters setters =
      new PlainSetters(call -> find(call.owner, call.name, call.desc));

  public MethodPurposes(ClassFiles files) {
    this.files = files;
  }

  /** Returns the purpose of a method that a class, given by its internal name, declares. */
  public Purpose of(String owner, String name, String descriptor) {
    MethodNode method = find(owner, name, descriptor);
    return method == null ? Purpose.OPERATION : of(classOf(owner), method);
  }

  /** Returns the purpose of the method that a stack frame runs. */
  public Purpose of(StackTraceElement frame) {
    ClassNode type = classOf(frame.getClassName().replace('.', '/'));
    List<Purpose> purposes = methodsAt(frame).stream().map(m -> of(type, m)).distinct().toList();
    return purposes.size() == 1 ? purposes.get(0) : Purpose.OPERATION;
  }

  /** Returns the access flags of the method that a stack frame runs, or 0 if it is not known. */
  public int accessOf(StackTraceElement frame) {
    return methodsAt(frame).stream().mapToInt(m -> m.access).findFirst().orElse(0);
  }

  /** Returns all overloads if the line does not distinguish them. */
  private List<MethodNode> methodsAt(StackTraceElement frame) {
    ClassNode type = classOf(frame.getClassName().replace('.', '/'));
    String name = frame.getMethodName().replace("$default", ""); // Kotlin's default arguments.
    List<MethodNode> named =
        type.methods.stream()
            .filter(m -> m.name.equals(name) && (m.access & Opcodes.ACC_BRIDGE) == 0)
            .toList();
    List<MethodNode> atLine =
        named.stream()
            .filter(
                m ->
                    codeOf(m)
                        .anyMatch(
                            i -> i instanceof LineNumberNode n && n.line == frame.getLineNumber()))
            .toList();
    return atLine.isEmpty() ? named : atLine;
  }

  /** Returns the purpose of a method that the caller has read. */
  public Purpose of(ClassNode type, MethodNode method) {
    Purpose declared = declaredPurpose(type, method);
    if (declared != null) {
      return declared;
    } else if (setters.contains(type.name, method)) {
      return Purpose.SETTER;
    } else if (hasLifecycleName(method)) {
      return Purpose.LIFECYCLE;
    }
    return mayConfigure(type, method) ? Purpose.MAYBE_START_UP : Purpose.OPERATION;
  }

  private @Nullable Purpose declaredPurpose(ClassNode type, MethodNode method) {
    Set<String> marks = namesOf(method.visibleAnnotations, method.invisibleAnnotations);
    if (method.name.equals("<init>")) {
      Set<String> ofClass = namesOf(type.visibleAnnotations, type.invisibleAnnotations);
      boolean isSingleton =
          ofClass.stream().anyMatch(SINGLETONS::contains)
              && ofClass.stream().noneMatch(mark -> mark.endsWith("Scope"));
      return isSingleton ? Purpose.LIFECYCLE : Purpose.OPERATION;
    } else if (marks.stream().anyMatch(SERVES_REQUESTS.asMatchPredicate())) {
      return Purpose.OPERATION;
    } else if (!Collections.disjoint(marks, TASKS)
        || handlesStartEvent(method)
        || inherits(type, method, RUNNERS)) {
      return Purpose.SERIAL;
    }
    return (!Collections.disjoint(marks, CALLBACKS) || inherits(type, method, INHERITED_CALLBACKS))
        ? Purpose.LIFECYCLE
        : null;
  }

  private static boolean handlesStartEvent(MethodNode method) {
    return START_EVENTS.matcher(method.desc).find()
        || (method.visibleAnnotations != null
            && method.visibleAnnotations.stream()
                .anyMatch(mark -> START_EVENTS.matcher(String.valueOf(mark.values)).find()));
  }

  /** An aware bean has other setters too, so there the type must also name the property. */
  private boolean inherits(ClassNode type, MethodNode method, Pattern callbacks) {
    Set<String> supertypes = new HashSet<>();
    addSupertypes(type, supertypes);
    return supertypes.stream()
        .filter(MethodPurposes::isOfFramework)
        .map(MethodPurposes::simpleName)
        .filter(name -> !name.endsWith("Aware") || ("set" + name).equals(method.name + "Aware"))
        .anyMatch(name -> callbacks.matcher(name + '.' + method.name).matches());
  }

  private void addSupertypes(ClassNode type, Set<String> found) {
    for (String name :
        Stream.concat(Stream.ofNullable(type.superName), type.interfaces.stream()).toList()) {
      boolean isNew = found.add(name);
      if (isNew && !isOfFramework(name) && !name.startsWith("java/")) {
        addSupertypes(classOf(name), found);
      }
    }
  }

  private static boolean isOfFramework(String type) {
    return type.startsWith("org/springframework/")
        || type.startsWith("jakarta/")
        || type.startsWith("javax/");
  }

  /** With an argument, as in {@code close(ticket)}, the same verbs name ordinary operations. */
  private static boolean hasLifecycleName(MethodNode method) {
    return method.desc.startsWith("()") && LIFECYCLE_NAMES.matcher(method.name).matches();
  }

  /** A method that computes a result, or that adds its arguments to a bean, serves requests. */
  private boolean mayConfigure(ClassNode type, MethodNode method) {
    int parameters = Type.getArgumentCount(method.desc);
    if (START_UP_NAMES.matcher(method.name).matches()
        || ((method.access & Opcodes.ACC_STATIC) != 0
            && REGISTRY_VERBS.matcher(method.name).matches())) {
      return true;
    } else if (!method.desc.endsWith(")V") && !method.desc.endsWith(")L" + type.name + ';')) {
      return false;
    } else if (isFluentSetter(method)) {
      return true;
    } else if (parameters == 0) {
      return SETTING_VERBS.matcher(method.name).matches() || isCalledByCallback(type, method);
    }
    return parameters == 1
        && SETTING_VERBS.matcher(method.name).matches()
        && codeOf(method).anyMatch(MethodPurposes::replacesValue);
  }

  /** The caller has checked that the result is void or of the method's own class. */
  private static boolean isFluentSetter(MethodNode method) {
    return !method.desc.endsWith(")V")
        && codeOf(method).anyMatch(insn -> insn.getOpcode() == Opcodes.PUTFIELD)
        && codeOf(method)
            .noneMatch(
                insn ->
                    insn.getOpcode() == Opcodes.GETFIELD || insn.getOpcode() == Opcodes.GETSTATIC);
  }

  private static boolean replacesValue(AbstractInsnNode insn) {
    return PlainSetters.isStore(insn)
        || (insn instanceof MethodInsnNode call
            && (call.name.equals("clear") || call.name.startsWith("set")));
  }

  private boolean isCalledByCallback(ClassNode type, MethodNode method) {
    return type.methods.stream()
        .filter(
            caller ->
                codeOf(caller)
                    .anyMatch(
                        insn ->
                            insn instanceof MethodInsnNode call
                                && call.owner.equals(type.name)
                                && call.name.equals(method.name)
                                && call.desc.equals(method.desc)))
        .anyMatch(
            caller ->
                hasLifecycleName(caller) || declaredPurpose(type, caller) == Purpose.LIFECYCLE);
  }

  private static Stream<AbstractInsnNode> codeOf(MethodNode method) {
    return Stream.of(method.instructions.toArray());
  }

  private static Set<String> namesOf(
      @Nullable List<AnnotationNode> visible, @Nullable List<AnnotationNode> invisible) {
    return Stream.concat(Stream.ofNullable(visible), Stream.ofNullable(invisible))
        .flatMap(List::stream)
        .map(mark -> simpleName(Type.getType(mark.desc).getInternalName()))
        .collect(Collectors.toSet());
  }

  private static String simpleName(String type) {
    return type.substring(Math.max(type.lastIndexOf('/'), type.lastIndexOf('$')) + 1);
  }

  private @Nullable MethodNode find(String owner, String name, String descriptor) {
    return classOf(owner).methods.stream()
        .filter(m -> m.name.equals(name) && m.desc.equals(descriptor))
        .findFirst()
        .orElse(null);
  }

  /** Returns a class without members if its file cannot be read. */
  private ClassNode classOf(String name) {
    ClassNode type = classes.get(name);
    if (type == null) {
      type = files.parse(name, ClassReader.SKIP_FRAMES);
      type = type == null ? new ClassNode() : type;
      classes.put(name, type);
    }
    return type;
  }
}
