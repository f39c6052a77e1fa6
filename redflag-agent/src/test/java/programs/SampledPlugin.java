package programs;

import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.security.Permission;
import java.util.HashMap;
import java.util.Map;

/**
 * Runs a plugin whose loader prints and refuses each request after the start. With the argument
 * {@code sandbox}, a security manager refuses everything too.
 */
@SuppressWarnings({"removal", "serial"})
public final class SampledPlugin extends ClassLoader {
  private volatile boolean isSealed;

  /** Nothing needs this class. */
  public static final class Unused {}

  /** A collection of the program, with a method that names the unused class. */
  public static final class Registry extends HashMap<String, String> {
    public void export(Unused to) {}
  }

  /** Accesses a field, a static field and a map, without a lock if it is racy. */
  public static final class Counter implements Runnable {
    static int total;
    private final Map<String, String> registry = new Registry();
    private final boolean isRacy;
    Unused unused;
    private int count;

    public Counter(boolean isRacy) {
      this.isRacy = isRacy;
    }

    @Override
    public void run() {
      synchronized (isRacy ? new int[0] : this) {
        count++;
        total += registry.size();
        registry.clear();
      }
    }
  }

  private SampledPlugin() {
    super(getPlatformClassLoader());
  }

  @Override
  protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
    refuseIf(isSealed || name.endsWith("Unused"), name);
    return super.loadClass(name, resolve);
  }

  @Override
  public URL getResource(String name) {
    refuseIf(true, name);
    return null;
  }

  private static void refuseIf(boolean refused, String name) {
    if (refused) {
      System.out.println("asked for " + name);
      throw new IllegalStateException(name);
    }
  }

  @Override
  protected Class<?> findClass(String name) throws ClassNotFoundException {
    try (InputStream in = getSystemResourceAsStream(name.replace('.', '/') + ".class")) {
      byte[] code = in.readAllBytes();
      return defineClass(name, code, 0, code.length);
    } catch (IOException e) {
      throw new ClassNotFoundException(name, e);
    }
  }

  /** The first argument is {@code racy} or {@code locked}. */
  public static void main(String[] args) throws Exception {
    SampledPlugin loader = new SampledPlugin();
    Runnable counter =
        (Runnable)
            loader
                .loadClass("programs.SampledPlugin$Counter")
                .getConstructor(boolean.class)
                .newInstance(args[0].equals("racy"));
    Class.forName("java.util.Map", false, loader);
    Runnable work =
        () -> {
          for (int i = 0; i < 400; i++) {
            counter.run();
            Thread.yield();
          }
        };
    Thread other = new Thread(work);
    loader.isSealed = true;
    if (args.length > 1) {
      System.setSecurityManager(new Sandbox());
    }
    other.start();
    work.run();
    other.join();
    System.out.println("done");
  }

  private static final class Sandbox extends SecurityManager {
    @Override
    public void checkPermission(Permission permission) {
      throw new SecurityException(permission.getName());
    }
  }
}
