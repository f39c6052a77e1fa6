package dev.redflag.invisible;

import java.io.IOException;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.lang.instrument.UnmodifiableClassException;
import java.lang.module.ModuleReader;
import java.lang.module.ResolvedModule;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.ProtectionDomain;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A second agent and a program, which save the JDK classes as the JVM receives them from Redflag.
 *
 * <p>Placed before Redflag with a file of class names as its argument, the agent loads those
 * classes, so that Redflag must retransform them. Placed after Redflag without an argument, it sees
 * Redflag's output. The program's arguments are the output directory, and either {@code all} or a
 * file of class names to load and link.
 */
public final class BytecodeSpy implements ClassFileTransformer {
  private static final Map<String, byte[]> WOVEN = new ConcurrentHashMap<>();
  private static Instrumentation instrumentation;

  private BytecodeSpy() {}

  public static void premain(String preloaded, Instrumentation given) throws IOException {
    if (preloaded == null) {
      instrumentation = given;
    } else {
      load(Files.readAllLines(Path.of(preloaded)));
    }
  }

  public static void main(String[] args) throws IOException, UnmodifiableClassException {
    List<Class<?>> loaded = new ArrayList<>();
    for (Class<?> c : instrumentation.getAllLoadedClasses()) {
      if (c.getModule().isNamed() && instrumentation.isModifiableClass(c)) {
        loaded.add(c);
      }
    }
    instrumentation.addTransformer(new BytecodeSpy(), true);
    instrumentation.retransformClasses(loaded.toArray(new Class<?>[0]));
    if (args[1].equals("all")) {
      load(classesOfJdk());
    } else {
      for (Class<?> c : load(Files.readAllLines(Path.of(args[1])))) {
        System.out.println(c.getDeclaredConstructors().length); // This links and verifies it.
      }
    }
    for (Map.Entry<String, byte[]> woven : WOVEN.entrySet()) {
      Files.write(Path.of(args[0], woven.getKey().replace('/', '.')), woven.getValue());
    }
  }

  private static List<String> classesOfJdk() throws IOException {
    List<String> names = new ArrayList<>();
    for (ResolvedModule module : ModuleLayer.boot().configuration().modules()) {
      try (ModuleReader reader = module.reference().open()) {
        reader
            .list()
            .filter(file -> file.endsWith(".class") && !file.equals("module-info.class"))
            .forEach(file -> names.add(file.substring(0, file.lastIndexOf('.')).replace('/', '.')));
      }
    }
    return names;
  }

  private static List<Class<?>> load(List<String> names) {
    List<Class<?>> classes = new ArrayList<>();
    for (String name : names) {
      try {
        classes.add(Class.forName(name, false, ClassLoader.getSystemClassLoader()));
      } catch (ClassNotFoundException | NoClassDefFoundError | IllegalAccessError e) {
        System.out.println("not loadable: " + name); // Some serve optional modules.
      }
    }
    return classes;
  }

  @Override
  public byte[] transform(
      Module module,
      ClassLoader loader,
      String name,
      Class<?> redefined,
      ProtectionDomain domain,
      byte[] bytes) {
    if (module.isNamed() && new String(bytes, StandardCharsets.ISO_8859_1).contains("redflag")) {
      WOVEN.put(name, bytes);
    }
    return null;
  }
}
