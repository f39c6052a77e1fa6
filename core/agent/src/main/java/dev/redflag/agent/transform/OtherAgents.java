package dev.redflag.agent.transform;

import dev.redflag.agent.boot.AgentLoader;
import dev.redflag.instrument.classfile.CodeOrigin;
import dev.redflag.runtime.work.ToolPackages;
import java.io.File;
import java.io.IOException;
import java.lang.instrument.Instrumentation;
import java.net.URISyntaxException;
import java.security.CodeSource;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes the classes of other Java agents. Those are never retransformed, because an agent may
 * run them inside every {@code loadClass}. Safe for use by several threads.
 */
@NullMarked
public final class OtherAgents {
  /**
   * The loaders and the single classes of the agents that started before Redflag. A loader's
   * unnamed module stands for it, because its own {@code hashCode} may be foreign code.
   */
  private static final Set<Object> EARLIER =
      Collections.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>()));

  private OtherAgents() {}

  /**
   * Notes what earlier agents have loaded. The program has not started yet, so every loader besides
   * those of the class path is an agent's.
   */
  public static void noteEarlier(Instrumentation instrumentation) {
    if (!isBeforeMain()) {
      return;
    }
    Map<CodeSource, Boolean> agentJars = new HashMap<>();
    for (Class<?> c : CodeOrigin.loadedClasses(instrumentation)) {
      ClassLoader loader = c.getClassLoader();
      if (loader == null || loader instanceof AgentLoader) {
        continue;
      }
      CodeSource source = c.getProtectionDomain().getCodeSource();
      if (!loadsClassPath(loader)) {
        EARLIER.add(loader.getUnnamedModule());
      } else if (source != null) {
        if (!agentJars.containsKey(source)) {
          agentJars.put(source, isAgentJar(source));
        }
        if (agentJars.getOrDefault(source, false)) {
          EARLIER.add(c);
        }
      }
    }
  }

  /** While the agent starts, returns false if it was attached to a running program. */
  public static boolean isBeforeMain() {
    return Thread.currentThread().getName().equals("main");
  }

  /** Returns true if a loaded class belongs to another agent. */
  public static boolean own(Class<?> c) {
    return EARLIER.contains(c) || ToolPackages.isAgent(c.getName()) || own(c.getClassLoader());
  }

  /** Returns true if a loader holds only the code of another agent. */
  public static boolean own(@Nullable ClassLoader loader) {
    return loader != null
        && (ToolPackages.isAgent(loader.getClass().getName())
            || EARLIER.contains(loader.getUnnamedModule()));
  }

  private static boolean loadsClassPath(ClassLoader loader) {
    for (ClassLoader at = ClassLoader.getSystemClassLoader(); at != null; at = at.getParent()) {
      if (at.getUnnamedModule().equals(loader.getUnnamedModule())) {
        return true;
      }
    }
    return false;
  }

  private static boolean isAgentJar(CodeSource source) {
    if (source.getLocation() == null) {
      return false;
    }
    try (JarFile jar = new JarFile(new File(source.getLocation().toURI()), false)) {
      Manifest manifest = jar.getManifest();
      return manifest != null && manifest.getMainAttributes().getValue("Premain-Class") != null;
    } catch (IOException | URISyntaxException | IllegalArgumentException notAJar) {
      return false;
    }
  }
}
