package dev.redflag.explore.program;

import dev.redflag.runtime.memory.Memory;
import dev.redflag.runtime.thread.ThreadState;
import dev.redflag.runtime.thread.Threads;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URL;
import java.security.AccessController;
import java.security.CodeSigner;
import java.security.CodeSource;
import java.security.PrivilegedActionException;
import java.security.PrivilegedExceptionAction;
import java.security.ProtectionDomain;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Defines the program's classes again for one schedule, so that their static state is fresh. */
public final class ScheduleLoader extends ClassLoader {
  static {
    registerAsParallelCapable();
  }

  @SuppressWarnings("ArrayRecordComponent") // It is never compared.
  private record ClassFile(byte[] bytes, ProtectionDomain domain) {}

  /** The class files of one program, which all its loaders share. */
  static final class ClassPath {
    private final Class<?> mainClass;
    private final Map<String, Optional<ClassFile>> files =
        Collections.synchronizedMap(new HashMap<>());

    ClassPath(Class<?> mainClass) {
      this.mainClass = mainClass;
    }

    /** Returns the file of a class, or null if the class belongs to the JDK or does not exist. */
    private @Nullable ClassFile find(String name) throws IOException {
      Optional<ClassFile> known = files.get(name);
      if (known == null) {
        known = Optional.ofNullable(isPlatformClass(name) ? null : read(name));
        files.put(name, known);
      }
      return known.orElse(null);
    }

    /** Returns true if a schedule has used a class of the program from its original loader. */
    boolean wasBypassed() {
      for (String name : List.copyOf(LOADED_EARLY)) {
        if (files.getOrDefault(name, Optional.empty()).isPresent() && isInitialized(name)) {
          return true;
        }
      }
      return bypassed;
    }

    private boolean isInitialized(String name) {
      try {
        return !Memory.U.shouldBeInitialized(
            Class.forName(name, false, mainClass.getClassLoader()));
      } catch (ClassNotFoundException e) {
        return false;
      }
    }

    private static boolean isPlatformClass(String name) {
      try {
        Class.forName(name, false, getPlatformClassLoader());
        return true;
      } catch (ClassNotFoundException e) {
        return false;
      }
    }

    private @Nullable ClassFile read(String name) throws IOException {
      String path = name.replace('.', '/') + ".class";
      URL url = mainClass.getClassLoader().getResource(path);
      if (url == null || url.getProtocol().equals("jrt")) {
        return null;
      }
      try (InputStream in = url.openStream()) {
        return new ClassFile(in.readAllBytes(), domainOf(url.toString(), path));
      }
    }

    /** Reports tell the project's code from its dependencies by the directory or the jar. */
    private ProtectionDomain domainOf(String url, String path) throws IOException {
      String root;
      if (url.startsWith("jar:")) {
        root = url.substring("jar:".length(), url.lastIndexOf("!/"));
      } else if (url.startsWith("file:") && url.endsWith(path)) {
        root = url.substring(0, url.length() - path.length());
      } else {
        return mainClass.getProtectionDomain();
      }
      CodeSource source = new CodeSource(URI.create(root).toURL(), (CodeSigner[]) null);
      return new ProtectionDomain(
          source, mainClass.getProtectionDomain().getPermissions(), null, null);
    }
  }

  /** The loader from which the classes come, once a schedule has begun. */
  private static volatile @Nullable ClassLoader copied;

  private static volatile boolean bypassed;

  /** The classes that were loaded before the first schedule, such as the main class. */
  private static final List<String> LOADED_EARLY = Collections.synchronizedList(new ArrayList<>());

  private final ClassPath classPath;

  /** The program may lack the permission for {@link #getParent}. */
  private final ClassLoader parent;

  private ScheduleLoader(ClassPath classPath) {
    super(classPath.mainClass.getClassLoader());
    this.classPath = classPath;
    this.parent = getParent();
  }

  /** Returns the loader of a schedule that is about to begin. */
  static ScheduleLoader forSchedule(ClassPath classPath) {
    copied = classPath.mainClass.getClassLoader();
    return new ScheduleLoader(classPath);
  }

  /** Notes that another loader defines a class outside the JDK. */
  @SuppressWarnings("ReferenceEquality")
  public static void onDefinition(ClassLoader loader, String name) {
    if (copied == null) {
      LOADED_EARLY.add(name);
    } else if (loader == copied) {
      bypassed = true;
    }
  }

  /** Returns the loader from which the classes come. */
  public ClassLoader original() {
    return parent;
  }

  @Override
  protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
    ClassFile file = name.startsWith("java.") ? null : find(name);
    if (file == null) {
      return Class.forName(name, false, parent);
    }
    synchronized (getClassLoadingLock(name)) {
      Class<?> loaded = findLoadedClass(name);
      return loaded != null
          ? loaded
          : defineClass(name, file.bytes, 0, file.bytes.length, file.domain);
    }
  }

  @SuppressWarnings("removal") // The program may have installed a security manager.
  private @Nullable ClassFile find(String name) throws ClassNotFoundException {
    ThreadState state = Threads.current();
    boolean outer = state.enterRuntime();
    try {
      return AccessController.doPrivileged(
          (PrivilegedExceptionAction<@Nullable ClassFile>) () -> classPath.find(name));
    } catch (PrivilegedActionException | IllegalArgumentException e) {
      throw new ClassNotFoundException(name, e);
    } finally {
      state.inRuntime = outer;
    }
  }
}
