package dev.redflag.fleet.run;

import dev.redflag.analysis.file.Directories;
import dev.redflag.fleet.StoreAddress;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.LineNumberNode;

/**
 * The classes of a program that {@code java} runs from its source file: compiled by the compiler of
 * the same JDK they have the same accesses at the same places.
 */
@NullMarked
final class CompiledSource implements AutoCloseable {
  private static final String MAIN = "main";

  private final Path folder;

  /** Makes a folder for them; nothing is compiled yet. */
  CompiledSource() throws IOException {
    folder = Files.createTempDirectory("redflag-source-");
  }

  /** The folder with the classes. */
  Path folder() {
    return folder;
  }

  /**
   * Compiles them.
   *
   * @param java the first word of the command
   * @param options what the compiler takes
   * @return the main class, which is the first of the file with a main method; null where the
   *     compiler refuses them, or there is none
   * @throws IOException where there is no compiler
   */
  @Nullable String compile(String java, List<String> options)
      throws IOException, InterruptedException {
    List<String> words = new ArrayList<>();
    Path launcher = Path.of(java);
    words.add(launcher.getParent() == null ? "javac" : beside(launcher));
    words.addAll(List.of("-proc:none", "-nowarn", "-implicit:none", "-d", folder.toString()));
    // what it has in files beside it is not found: nobody would tell when that changes
    words.addAll(List.of("-sourcepath", folder.toString()));
    if (!options.contains("-cp")) {
      words.addAll(List.of("-cp", folder.toString()));
    }
    words.addAll(options);
    ProcessBuilder builder = new ProcessBuilder(words).redirectErrorStream(true);
    StoreAddress.hidePassword(builder.environment());
    builder.environment().remove("JDK_JAVAC_OPTIONS"); // which java does not heed
    Process compiler = builder.redirectOutput(ProcessBuilder.Redirect.DISCARD).start();
    compiler.getOutputStream().close();
    return compiler.waitFor() == 0 ? main() : null;
  }

  private static String beside(Path launcher) {
    String suffix = launcher.toString().endsWith(".exe") ? ".exe" : "";
    return launcher.resolveSibling("javac" + suffix).toString();
  }

  private @Nullable String main() throws IOException {
    TreeMap<Integer, String> byLine = new TreeMap<>();
    try (Stream<Path> files = Files.walk(folder)) {
      for (Path file : files.filter(path -> path.toString().endsWith(".class")).toList()) {
        ClassNode type = new ClassNode();
        new ClassReader(Files.readAllBytes(file)).accept(type, ClassReader.SKIP_FRAMES);
        if (type.innerClasses.stream().noneMatch(inner -> inner.name.equals(type.name))) {
          linesOfMain(type).forEach(line -> byLine.putIfAbsent(line, type.name.replace('/', '.')));
        }
      }
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
    return byLine.isEmpty() ? null : byLine.firstEntry().getValue();
  }

  private static Stream<Integer> linesOfMain(ClassNode type) {
    return type.methods.stream()
        .filter(method -> method.name.equals(MAIN))
        .flatMap(method -> Stream.of(method.instructions.toArray()))
        .flatMap(insn -> insn instanceof LineNumberNode n ? Stream.of(n.line) : Stream.empty());
  }

  /** Deletes them. */
  @Override
  public void close() {
    Directories.delete(folder.toFile());
  }
}
