package dev.redflag.twins.shared;

import dev.redflag.analysis.finding.GeneratedNames;
import dev.redflag.instrument.classfile.ClassFiles;
import dev.redflag.instrument.config.NamePattern;
import dev.redflag.instrument.roles.SharedByDesign;
import dev.redflag.instrument.roles.SharedByDesign.Intent;
import dev.redflag.twins.instrument.TwinWeaver.Role;
import java.lang.ref.WeakReference;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/**
 * Knows which classes are main code or test code, and which instances are meant to be shared.
 * Callers have the hooks off. Safe for use by several threads.
 */
public final class CodeRoles {

  private final NamePattern declared;
  private final Map<String, Role> roles = new ConcurrentHashMap<>();

  public final MainClassFiles mainFiles = new MainClassFiles();

  private final Map<ClassLoader, SharedByDesign> readers =
      Collections.synchronizedMap(new WeakHashMap<>());

  /** What a class declares, and those of its instances that a container has made singletons. */
  private record Sharing(Intent intent, List<WeakReference<Object>> singletons) {}

  private final ClassValue<Sharing> sharing =
      new ClassValue<>() {
        @Override
        protected Sharing computeValue(Class<?> type) {
          return new Sharing(readIntent(type), new CopyOnWriteArrayList<>());
        }
      };

  private volatile Set<String> guessed = Set.of();
  private volatile Set<String> unguarded = Set.of();

  /** Creates the table, given the patterns of the option thread-safe. */
  public CodeRoles(NamePattern declared) {

    this.declared = declared;
  }

  /** Records a class of the project, and returns its role. A class inside a test is test code. */
  public Role assign(String className, boolean isTest) {
    Role role = (isTest || isTest(className)) ? Role.TEST : Role.MAIN;
    roles.put(className, role);
    return role;
  }

  /** Records a directory or jar that holds main code of the project. */
  public void addMainRoot(Path root) {
    mainFiles.addRoot(root);
  }

  public boolean hasMainCode() {
    return roles.containsValue(Role.MAIN);
  }

  /** Returns true for a class of main code, and for its spies and proxies. */
  public boolean extendsMain(@Nullable Class<?> type) {
    return type != null && (isMain(type.getName()) || extendsMain(type.getSuperclass()));
  }

  public boolean isMain(String className) {
    return roles.get(className) == Role.MAIN;
  }

  /** Returns true for a class of main code that no framework has generated for another one. */
  public boolean isWrittenMain(String className) {
    if (!isMain(className)) {
      return false;
    }
    String user = GeneratedNames.userClass(className);
    return user.equals(className) || !isMain(user);
  }

  /** Returns true for a class of the tests, and for the classes and lambdas inside one. */
  public boolean isTest(String className) {
    int nested = className.indexOf('$');
    Role role = roles.get(className);
    return ((role == null && nested > 0) ? roles.get(className.substring(0, nested)) : role)
        == Role.TEST;
  }

  public SharedByDesign readerOf(ClassLoader loader) {
    synchronized (readers) {
      SharedByDesign reader = readers.get(loader);
      if (reader == null) {
        reader = new SharedByDesign(new ClassFiles.OfLoader(loader), declared);
        readers.put(loader, reader);
      }
      return reader;
    }
  }

  /**
   * Shares these classes of main code and their subclasses too. Returns true if that is a change.
   */
  public boolean guess(Set<String> classNames) {
    boolean isChange = !guessed.equals(classNames);
    guessed = classNames;
    return isChange;
  }

  /** Names the members from which a change has removed a protection. */
  public void setUnguarded(Set<String> members) {
    unguarded = members;
  }

  /** Returns true if a field was protected before the change. */
  public boolean wasGuarded(String field) {
    return unguarded.contains(field);
  }

  /** Returns whether and why an object is meant to be shared. */
  public Intent intentOf(Object object) {
    if (isGuessed(object.getClass())) {
      return Intent.THREAD_SAFE;
    }
    Sharing known = sharing.get(object.getClass());
    if (known.intent == Intent.NONE) {
      for (WeakReference<Object> singleton : known.singletons) {
        if (singleton.refersTo(object)) {
          return Intent.SHARED;
        }
      }
    }
    return known.intent;
  }

  /** Records that a container shares an object, whatever its class declares. */
  public void addSingleton(Object bean) {
    if (mainClassOf(bean.getClass()) != null && intentOf(bean) == Intent.NONE) {
      markShared(bean);
    }
  }

  /** Records that a spy stands for the class that Mockito has extended. */
  public void addSpy(Object spy) {
    Class<?> type = spy.getClass();
    if (isMockOrTest(type)
        && (sharing.get(type.getSuperclass()).intent != Intent.NONE
            || isGuessed(type.getSuperclass()))) {
      markShared(spy);
    }
  }

  private boolean isGuessed(Class<?> type) {
    Class<?> main = guessed.isEmpty() ? null : mainClassOf(type);
    while (main != null && !guessed.contains(main.getName())) {
      main = mainClassOf(main.getSuperclass());
    }
    return main != null;
  }

  private void markShared(Object instance) {
    List<WeakReference<Object>> singletons = sharing.get(instance.getClass()).singletons;
    singletons.removeIf(singleton -> singleton.refersTo(null));
    singletons.add(new WeakReference<>(instance));
  }

  /** A generated subclass has no class file, and stands for the class that it extends. */
  private Intent readIntent(Class<?> type) {
    for (Class<?> main = mainClassOf(type);
        main != null;
        main = mainClassOf(main.getSuperclass())) {
      SharedByDesign reader = readerOf(main.getClassLoader());
      String name = main.getName().replace('.', '/');
      if (reader.canRead(name) || reader.isDeclared(name)) {
        Intent intent = mainFiles.intentOf(name, reader);
        // A static field is a root already, and the twins may rightly use different constants.
        return intent == Intent.STATIC ? Intent.NONE : intent;
      }
    }
    return Intent.NONE;
  }

  /**
   * Returns the nearest class of main code in a hierarchy, unless it is that of a mock or a test's
   * fake.
   */
  private @Nullable Class<?> mainClassOf(@Nullable Class<?> type) {
    if (type == null || isMockOrTest(type)) {
      return null;
    }
    return isMain(type.getName()) ? type : mainClassOf(type.getSuperclass());
  }

  public boolean isMockOrTest(Class<?> type) {
    String name = type.getName();
    return isTest(name) || name.contains("Mockito") || name.contains("EasyMock");
  }
}
