package dev.redflag.explore.program;

import dev.redflag.explore.runtime.hook.FailureHooks;
import dev.redflag.explore.runtime.hook.IoHooks;
import dev.redflag.explore.runtime.schedule.Outcome;
import dev.redflag.explore.runtime.schedule.Schedules;
import dev.redflag.explore.runtime.schedule.Settings;
import dev.redflag.explore.runtime.strategy.Strategy;
import dev.redflag.explore.search.CapturedOutput;
import dev.redflag.explore.search.Subject;
import dev.redflag.runtime.memory.Memory;
import dev.redflag.runtime.thread.ThreadState;
import dev.redflag.runtime.thread.Threads;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Runs a main class as the JVM's launcher would, in a new thread. If it may run again, each
 * schedule gets a new class loader.
 */
final class Program implements Subject {
  private final Class<?> original;
  private final boolean once;
  private final String name;
  private final String[] arguments;
  private final ScheduleLoader.ClassPath classPath;
  private final JdkState jdk = new JdkState();
  private final CapturedOutput output = new CapturedOutput();
  private final ProgramInput input;
  private boolean hasRun;

  /** Contains only the program's threads, so that it counts and lists what it would otherwise. */
  private final ThreadGroup group =
      new ThreadGroup(Thread.currentThread().getThreadGroup().getParent(), "main");

  /**
   * Creates the subject.
   *
   * @param once whether this JVM runs only one schedule
   */
  Program(Class<?> mainClass, String[] arguments, ProgramInput input, boolean once) {
    this.original = mainClass;
    this.once = once;
    this.input = input;
    this.name = mainClass.getName();
    this.arguments = arguments;
    this.classPath = new ScheduleLoader.ClassPath(mainClass);
    FailureHooks.noteDefaultHandler();
    reset();
  }

  /** Returns the method that the launcher would call (JLS 12.1.4), if there is one. */
  static @Nullable Method mainMethod(Class<?> mainClass) {
    Method withArguments = mainMethod(mainClass, String[].class);
    return withArguments == null ? mainMethod(mainClass, new Class<?>[0]) : withArguments;
  }

  /**
   * The public methods include the default methods of interfaces, and exclude their static ones.
   */
  private static @Nullable Method mainMethod(Class<?> mainClass, Class<?>... parameters) {
    List<Method> members = new ArrayList<>(List.of(mainClass.getMethods()));
    for (Class<?> type = mainClass; type != null; type = type.getSuperclass()) {
      members.addAll(List.of(type.getDeclaredMethods()));
    }
    return members.stream()
        .filter(
            method ->
                method.getName().equals("main")
                    && Arrays.equals(method.getParameterTypes(), parameters))
        .findFirst()
        .filter(
            method ->
                method.getReturnType() == void.class && !Modifier.isPrivate(method.getModifiers()))
        .orElse(null);
  }

  @Override
  public String name() {
    return name;
  }

  @Override
  public boolean isProgram() {
    return true;
  }

  /** Before JDK 22, the launcher of a source file does not set the context class loader. */
  @Override
  public ClassLoader loader() {
    return original.getClassLoader();
  }

  @Override
  public boolean hasSecondCopy() {
    return !once && classPath.wasBypassed();
  }

  @Override
  public List<String> output() {
    return output.lastLines();
  }

  @Override
  public Outcome run(Settings settings, Strategy strategy) {
    ClassLoader loader = once ? original.getClassLoader() : ScheduleLoader.forSchedule(classPath);
    Thread main = new Thread(group, () -> launch(loader), "main");
    if (!once) {
      main.setContextClassLoader(loader);
    }
    System.setIn(input.open());
    output.clear();
    if (hasRun) {
      output.install(); // The previous schedule may have closed or replaced the streams.
    } else {
      output.forward();
    }
    hasRun = true;
    try {
      return Schedules.runProgram(settings, strategy, main);
    } finally {
      reset();
    }
  }

  private void reset() {
    ThreadState state = Threads.current();
    boolean outer = state.enterRuntime();
    try {
      jdk.reset();
      IoHooks.onProgramEnd();
    } finally {
      state.inRuntime = outer;
    }
  }

  private void launch(ClassLoader loader) {
    try {
      Class<?> mainClass = Class.forName(name, true, loader);
      Method main = mainMethod(mainClass);
      if (main == null) {
        throw new NoSuchMethodException(name + ".main");
      }
      Object instance = null;
      if (!Modifier.isStatic(main.getModifiers())) {
        Constructor<?> constructor = mainClass.getDeclaredConstructor();
        constructor.setAccessible(true);
        instance = constructor.newInstance();
      }
      main.setAccessible(true);
      Object[] passed = {arguments.clone()};
      main.invoke(instance, main.getParameterCount() == 0 ? new Object[0] : passed);
    } catch (InvocationTargetException e) {
      Memory.U.throwException(e.getCause());
    } catch (ReflectiveOperationException e) {
      throw new LinkageError("cannot run " + name, e);
    }
  }
}
