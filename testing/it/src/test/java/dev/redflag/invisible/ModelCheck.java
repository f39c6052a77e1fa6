package dev.redflag.invisible;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.commons.GeneratorAdapter;

/**
 * Compares the model of JDK objects with the JDK. It calls each method of each sample, and compares
 * the sample's fields before and after. If one has changed, two unordered threads make that call,
 * and the detector must report a race. The agent does not instrument this package, so only the
 * generated call sites are checked.
 *
 * <p>It prints {@code sample CLASS} for each class that it has tried, and {@code missed
 * CLASS.METHOD FIELD} for each change without a race. An exclamation mark follows a method that has
 * thrown.
 */
public final class ModelCheck extends ClassLoader {
  private final Set<String> tried = new HashSet<>();
  private final Set<String> lines = new TreeSet<>();
  private int sites;
  private volatile boolean called;

  private ModelCheck() {
    super(ModelCheck.class.getClassLoader());
  }

  public static void main(String[] args) throws Exception {
    ModelCheck check = new ModelCheck();
    for (Callable<Object> sample : Samples.receivers()) {
      check.checkSample(sample);
    }
    check.lines.forEach(System.out::println);
    System.out.println("checked " + check.sites);
  }

  private void checkSample(Callable<Object> sample) throws Exception {
    Class<?> type = sample.call().getClass();
    for (Class<?> c = type; c != null; c = c.getSuperclass()) {
      lines.add("sample " + c.getName());
    }
    for (Method method : methodsOf(type)) {
      int choices = 1;
      for (Class<?> parameter : parametersOf(method)) {
        choices *= Samples.arguments(parameter).size();
      }
      for (int choice = 0; choice < Math.min(choices, 250); choice++) {
        checkCall(sample, method, choice);
      }
    }
  }

  /** Returns the public methods of a class, and those of {@code Collections} that take it first. */
  private static List<Method> methodsOf(Class<?> type) {
    Set<String> signatures = new HashSet<>();
    Stream<Method> own =
        supertypesOf(type)
            .filter(c -> Modifier.isPublic(c.getModifiers()) && c != Object.class)
            .filter(c -> c.getModule().isExported(c.getPackageName()))
            .flatMap(c -> Stream.of(c.getMethods()))
            .filter(m -> Modifier.isPublic(m.getDeclaringClass().getModifiers()))
            .filter(m -> !Modifier.isStatic(m.getModifiers()))
            .filter(
                m -> m.getDeclaringClass() != Object.class || !Modifier.isFinal(m.getModifiers()))
            .sorted(Comparator.comparing(Method::isBridge))
            .filter(m -> signatures.add(m.getName() + List.of(m.getParameterTypes())));
    Stream<Method> utilities =
        Stream.of(Collections.class.getDeclaredMethods())
            .filter(m -> Modifier.isPublic(m.getModifiers()) && m.getParameterCount() > 0)
            .filter(m -> m.getParameterTypes()[0].isInterface())
            .filter(m -> m.getParameterTypes()[0].isAssignableFrom(type));
    return Stream.concat(own, utilities).toList();
  }

  private static Stream<Class<?>> supertypesOf(Class<?> type) {
    Stream<Class<?>> direct =
        Stream.concat(Stream.ofNullable(type.getSuperclass()), Stream.of(type.getInterfaces()));
    return Stream.concat(Stream.of(type), direct.flatMap(ModelCheck::supertypesOf));
  }

  private static List<Class<?>> parametersOf(Method method) {
    int first = Modifier.isStatic(method.getModifiers()) ? 1 : 0;
    return List.of(method.getParameterTypes()).subList(first, method.getParameterCount());
  }

  /** Returns the sample, followed by one combination of arguments. */
  private static Object[] operandsOf(Object sample, Method method, int choice) {
    List<Object> operands = new ArrayList<>(List.of(sample));
    int left = choice;
    for (Class<?> parameter : parametersOf(method)) {
      List<Object> values = Samples.arguments(parameter);
      Object value = values.get(left % values.size());
      operands.add(parameter == short.class ? (Object) (short) 0 : value);
      left /= values.size();
    }
    return operands.toArray();
  }

  private void checkCall(Callable<Object> sample, Method method, int choice) throws Exception {
    Object[] operands = operandsOf(sample.call(), method, choice);
    Snapshot before = new Snapshot(operands[0]);
    String name = operands[0].getClass().getName() + '.' + method.getName();
    name += tryInvoke(method, operands) ? "" : "!";
    Set<String> changes = before.changes();
    if (!changes.isEmpty()
        && tried.add(name + method + changes)
        && !races(sample, method, choice)) {
      for (String field : changes) {
        lines.add("missed " + name + ' ' + field);
      }
    }
  }

  private static boolean tryInvoke(Method method, Object[] operands) throws IllegalAccessException {
    boolean isStatic = Modifier.isStatic(method.getModifiers());
    try {
      method.invoke(operands[0], Stream.of(operands).skip(isStatic ? 0 : 1).toArray());
      return true;
    } catch (InvocationTargetException e) {
      return false;
    }
  }

  private boolean races(Callable<Object> sample, Method method, int choice) throws Exception {
    Object shared = sample.call();
    Consumer<Object[]> site = newSite(method, shared.getClass());
    Object[] first = operandsOf(shared, method, choice);
    Object[] second = operandsOf(shared, method, choice);
    int before = countRaces();
    called = false;
    Thread other = new Thread(() -> call(site, first));
    other.start();
    while (!called) {
      Thread.onSpinWait();
    }
    call(site, second);
    other.join();
    return countRaces() > before;
  }

  private void call(Consumer<Object[]> site, Object[] operands) {
    try {
      site.accept(operands);
    } catch (Exception e) {
      // The call may have changed the sample nevertheless.
    } finally {
      called = true;
    }
  }

  private static int countRaces() throws ReflectiveOperationException {
    Class<?> races = Class.forName("dev.redflag.runtime.race.Races", false, null);
    return ((List<?>) races.getMethod("tallies").invoke(null)).size();
  }

  /** Defines a class that makes one call. A site of its own makes its race a new one. */
  @SuppressWarnings("unchecked") // The class implements the raw interface.
  private Consumer<Object[]> newSite(Method method, Class<?> receiver)
      throws ReflectiveOperationException {
    ClassWriter out = new ClassWriter(ClassWriter.COMPUTE_MAXS);
    String[] interfaces = {Type.getInternalName(Consumer.class)};
    out.visit(
        Opcodes.V17, Opcodes.ACC_PUBLIC, "Site" + ++sites, null, "java/lang/Object", interfaces);
    GeneratorAdapter constructor = begin(out, "<init>", "()V");
    constructor.loadThis();
    constructor.visitMethodInsn(Opcodes.INVOKESPECIAL, "java/lang/Object", "<init>", "()V", false);
    end(constructor);
    GeneratorAdapter code = begin(out, "accept", "(Ljava/lang/Object;)V");
    boolean isStatic = Modifier.isStatic(method.getModifiers());
    Class<?> owner =
        (isStatic
                || !Modifier.isPublic(receiver.getModifiers())
                || !receiver.getModule().isExported(receiver.getPackageName()))
            ? method.getDeclaringClass()
            : receiver;
    List<Class<?>> types = new ArrayList<>(isStatic ? List.of() : List.of(owner));
    types.addAll(List.of(method.getParameterTypes()));
    for (int i = 0; i < types.size(); i++) {
      code.loadArg(0);
      code.checkCast(Type.getType(Object[].class));
      code.push(i);
      code.arrayLoad(Type.getType(Object.class));
      code.unbox(Type.getType(types.get(i)));
    }
    int virtual = owner.isInterface() ? Opcodes.INVOKEINTERFACE : Opcodes.INVOKEVIRTUAL;
    code.visitMethodInsn(
        isStatic ? Opcodes.INVOKESTATIC : virtual,
        Type.getInternalName(owner),
        method.getName(),
        Type.getMethodDescriptor(method),
        owner.isInterface());
    end(code);
    byte[] bytes = out.toByteArray();
    Class<?> site = defineClass("Site" + sites, bytes, 0, bytes.length);
    return (Consumer<Object[]>) site.getConstructor().newInstance();
  }

  private static GeneratorAdapter begin(ClassWriter out, String name, String descriptor) {
    int access = Opcodes.ACC_PUBLIC;
    return new GeneratorAdapter(
        out.visitMethod(access, name, descriptor, null, null), access, name, descriptor);
  }

  private static void end(GeneratorAdapter method) {
    method.returnValue();
    method.endMethod();
  }
}
