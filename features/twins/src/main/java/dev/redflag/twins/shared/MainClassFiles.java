package dev.redflag.twins.shared;

import dev.redflag.agent.context.ClassRoles;
import dev.redflag.agent.output.RunNotices;
import dev.redflag.analysis.run.Notice;
import dev.redflag.instrument.classfile.ClassFiles;
import dev.redflag.instrument.effects.CodeSymbol;
import dev.redflag.instrument.roles.CallChains;
import dev.redflag.instrument.roles.SharedByDesign;
import dev.redflag.instrument.roles.SharedByDesign.Intent;
import dev.redflag.instrument.roles.Wiring;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * What all of main code shows about one class, including the code that no test loads. Callers have
 * the hooks off. Safe for use by several threads.
 */
public final class MainClassFiles {
  private final Set<Path> roots = ConcurrentHashMap.newKeySet();

  /** Guarded by this object, like the indexes. */
  private final Set<Path> read = new HashSet<>();

  private final Wiring wiring = new Wiring();
  private final CallChains calls = new CallChains();

  /** Notes a directory or jar of main code. It is read later, outside the class loader's lock. */
  void addRoot(Path root) {
    roots.add(root);
  }

  public synchronized Intent intentOf(String type, SharedByDesign design) {
    readNewRoots(design);
    return design.intentOf(type, wiring);
  }

  public synchronized boolean hasScopedProxy(String type, SharedByDesign design) {
    readNewRoots(design);
    return design.hasScopedProxy(type, wiring);
  }

  public synchronized Set<CodeSymbol> startsOfCalls(
      String type, String method, SharedByDesign design, Predicate<CodeSymbol> isStart) {
    readNewRoots(design);
    return calls.startsOf(type, method, design.facts, isStart);
  }

  private void readNewRoots(SharedByDesign design) {
    for (Path root : roots) {
      try {
        if (read.add(root)) {
          readRoot(root, design);
        }
      } catch (IOException e) {
        RunNotices.add(
            Notice.Kind.WARNING,
            "twins may not share all singletons, because '"
                + root
                + "' is unreadable ("
                + e
                + ").");
      }
    }
  }

  /** Without a build's layout, a directory may also hold tests and their nested classes. */
  private void readRoot(Path root, SharedByDesign design) throws IOException {
    Map<String, byte[]> files = new TreeMap<>();
    new ClassFiles.OfRoot(root.toFile()).forEachClass(name -> true, files::put);
    Set<String> tests = new HashSet<>();
    files.forEach(
        (name, bytes) -> {
          if (ClassRoles.usesTestFramework(bytes) || tests.contains(name.split("\\$", -1)[0])) {
            tests.add(name);
            return;
          }
          ClassFiles file = path -> bytes;
          ClassNode type = file.parse(name, ClassReader.SKIP_FRAMES | ClassReader.SKIP_DEBUG);
          if (type != null) {
            for (MethodNode method : type.methods) {
              wiring.add(type.name, method, design);
              calls.add(type.name, method);
            }
          }
        });
  }
}
