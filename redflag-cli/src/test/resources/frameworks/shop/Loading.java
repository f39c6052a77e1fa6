package shop;

import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.security.CodeSource;
import java.security.ProtectionDomain;
import java.security.cert.Certificate;
import java.util.jar.JarFile;

/** Defines one class from bytes, as a framework does, and runs it in two threads. */
public class Loading extends ClassLoader {
  /** A class of the project with a race. */
  public static class Counter implements Runnable {
    private int count;

    @Override
    public void run() {
      count++;
    }
  }

  /** The arguments are the class, the kind of its domain, and perhaps a jar to take it from. */
  public static void main(String[] args) throws Exception {
    String file = args[0].replace('.', '/') + ".class";
    Class<?> type;
    try (JarFile jar = args.length > 2 ? new JarFile(args[2]) : null;
        InputStream in =
            jar == null
                ? getSystemResourceAsStream(file)
                : jar.getInputStream(jar.getEntry(file))) {
      byte[] bytes = in.readAllBytes();
      type = new Loading().defineClass(args[0], bytes, 0, bytes.length, domain(args[1]));
    }
    Runnable task = (Runnable) type.getConstructor().newInstance();
    Turns.take(task, task);
  }

  private static ProtectionDomain domain(String kind) throws IOException {
    return switch (kind) {
      case "none" -> null;
      case "project" -> Loading.class.getProtectionDomain();
      default -> new ProtectionDomain(new CodeSource(new URL(kind), (Certificate[]) null), null);
    };
  }
}
