package dev.redflag.structure;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.tree.ClassNode;

/** The compiled classes of all modules that the agent puts on the boot loader. */
final class BootClasses {
  private BootClasses() {}

  static List<ClassNode> read() {
    List<Path> modules =
        new ArrayList<>(List.of(Path.of("../core/runtime"), Path.of("../core/detectors")));
    List<ClassNode> all = new ArrayList<>();
    try (Stream<Path> features = Files.list(Path.of("../features"))) {
      features.filter(module -> module.toString().endsWith("-runtime")).forEach(modules::add);
      for (Path module : modules) {
        try (Stream<Path> files = Files.walk(module.resolve("target/classes"))) {
          for (Path file : files.filter(f -> f.toString().endsWith(".class")).toList()) {
            ClassNode node = new ClassNode();
            new ClassReader(Files.readAllBytes(file)).accept(node, 0);
            all.add(node);
          }
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return all;
  }
}
