package dev.redflag.repeat.record;

import com.google.gson.Gson;
import dev.redflag.agent.context.CodeLocation;
import dev.redflag.analysis.file.WholeFile;
import dev.redflag.analysis.finding.Printable;
import dev.redflag.repeat.launch.JvmArguments;
import dev.redflag.repeat.launch.JvmCommand;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.StringJoiner;
import java.util.jar.JarFile;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A test JVM of the ordinary run. Repetitions start a JVM like it, so that no build runs again. The
 * record may hold secrets, so its directory is private and temporary.
 *
 * @param command its options include the class path
 * @param properties the system properties before the test framework started
 * @param started when the agent started, in milliseconds since the epoch
 */
public record RecordedJvm(
    JvmCommand command,
    String directory,
    Map<String, String> environment,
    Map<String, String> properties,
    long started) {
  /** The properties that describe the launch of one JVM. */
  private static final Pattern OWN_PROPERTY =
      Pattern.compile(
          "java\\.class\\.path|sun\\.java\\.command|jdk\\.module\\..*|com\\.sun\\.management\\..*");

  private static final Pattern PATH_ENTRY =
      Pattern.compile("([^=%1$s]+?)[/\\\\]?(?=[=%1$s]|$)".formatted(File.pathSeparator));

  /**
   * Records this JVM, in the thread of its first test.
   *
   * @param classPath the class path at the start, because Surefire replaces the property
   */
  public static RecordedJvm capture(
      String testClass, String classPath, Properties early, long started) throws IOException {
    ClassLoader loader = Thread.currentThread().getContextClassLoader();
    JvmCommand command =
        JvmCommand.ofThisJvm(
                option ->
                    JvmArguments.isShared(option)
                        || option.matches("(?s)-D(redflag\\.|java\\.io\\.tmpdir=).*"))
            .with(
                // Surefire enables assertions through the class loader.
                hasAssertions(testClass, loader) ? List.of("-ea") : List.of(),
                List.of("-cp", JvmArguments.classPathOf(loader, expand(classPath))));
    Map<String, String> environment = new HashMap<>(System.getenv());
    environment.keySet().removeAll(JvmArguments.VARIABLES);
    Map<String, String> properties = new HashMap<>();
    early.stringPropertyNames().forEach(name -> properties.put(name, early.getProperty(name, "")));
    properties.keySet().removeIf(OWN_PROPERTY.asMatchPredicate());
    return new RecordedJvm(
        command, Path.of("").toAbsolutePath().toString(), environment, properties, started);
  }

  private static boolean hasAssertions(String testClass, @Nullable ClassLoader loader) {
    try {
      return Class.forName(testClass, false, loader).desiredAssertionStatus();
    } catch (ClassNotFoundException | LinkageError e) {
      return false; // The test is not a class, and the JVM's own flags apply.
    }
  }

  /** Surefire passes the class path in the manifest of a jar, which it deletes after the tests. */
  private static String expand(String classPath) throws IOException {
    File jar = new File(classPath).getAbsoluteFile();
    if (!jar.getName().matches("surefirebooter.*\\.jar")) {
      return classPath;
    }
    try (JarFile file = new JarFile(jar)) {
      StringJoiner entries = new StringJoiner(File.pathSeparator);
      for (String entry :
          file.getManifest().getMainAttributes().getValue("Class-Path").strip().split(" +", -1)) {
        URI uri = jar.toURI().resolve(entry);
        entries.add(CodeLocation.fileOf(uri.toURL()).getPath());
      }
      return entries.toString();
    }
  }

  /** Returns the entries of the class path and of the module path. */
  public List<Path> classPath() {
    List<String> options = command.options();
    return IntStream.range(0, options.size())
        .filter(
            i ->
                (i > 0 && options.get(i - 1).equals("-cp"))
                    || options.get(i).startsWith("--module-path="))
        .mapToObj(i -> options.get(i).replaceFirst("^--module-path=", ""))
        .flatMap(path -> Stream.of(path.split(File.pathSeparator, -1)))
        .filter(entry -> !entry.isEmpty())
        .map(Path.of(directory)::resolve)
        .toList();
  }

  /** Returns this JVM with other directories in place of some entries of its paths. */
  public RecordedJvm replacing(Map<Path, Path> entries) {
    if (entries.isEmpty()) {
      return this;
    }
    Map<String, String> texts = new HashMap<>();
    entries.forEach((entry, other) -> texts.put(entry.toString(), other.toString()));
    List<String> options =
        command.options().stream()
            .map(
                option ->
                    PATH_ENTRY
                        .matcher(option)
                        .replaceAll(
                            entry ->
                                Matcher.quoteReplacement(
                                    texts.getOrDefault(entry.group(1), entry.group()))))
            .toList();
    return new RecordedJvm(
        new JvmCommand(command.java(), command.agent(), options),
        directory,
        environment,
        properties,
        started);
  }

  public void writeTo(Path logs, String jvm) throws IOException {
    WholeFile.write(
        fileOf(logs, jvm), out -> out.write(Printable.wellFormed(new Gson().toJson(this))));
  }

  /** Returns the record of the JVM that wrote a log, or null if its tests must not be repeated. */
  public static @Nullable RecordedJvm read(Path logs, String jvm) throws IOException {
    Path file = fileOf(logs, jvm);
    return Files.exists(file)
        ? new Gson().fromJson(Files.readString(file), RecordedJvm.class)
        : null;
  }

  private static Path fileOf(Path logs, String jvm) {
    return logs.resolve("record-" + jvm + ".json");
  }

  /** Returns the process that follows the options and the plan in a private directory. */
  public ProcessBuilder builderFor(Path session) throws IOException {
    ProcessBuilder builder =
        command.prepare(
            session,
            session.resolve("arguments"),
            option -> true,
            List.of("java.redflag.AgentMain"));
    builder.environment().clear();
    builder.environment().putAll(environment);
    return builder.directory(new File(directory));
  }
}
