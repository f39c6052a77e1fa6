package dev.redflag.dist;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A project whose few classes a test writes, and that Maven or Gradle builds. */
final class SmallProject {
  /** The test frameworks, each with its artifact and the package of its annotations. */
  enum Framework {
    JUPITER(
        "org.junit.jupiter:junit-jupiter:5.14.4", "useJUnitPlatform()", "org.junit.jupiter.api"),
    JUNIT4("junit:junit:4.13.2", "useJUnit()", "org.junit"),
    TESTNG("org.testng:testng:7.11.0", "useTestNG()", "org.testng.annotations"),
    OLD_TESTNG("org.testng:testng:6.8.8", "useTestNG()", "org.testng.annotations");

    final String artifact;
    final String gradle;
    final String annotations;

    Framework(String artifact, String gradle, String annotations) {
      this.artifact = artifact;
      this.gradle = gradle;
      this.annotations = annotations;
    }
  }

  static final String MAVEN = "maven";

  final Sample sample;

  private final String tool;
  private final Framework framework;

  /** Creates a project with the plugin and the class {@code Tickets}, whose counter can race. */
  SmallProject(String tool, Framework framework) throws IOException {
    this(tool, framework, "lockers");
    Distribution.delete(sample.file("src"));
    String[] artifact = framework.artifact.split(":", -1);
    sample.replace("pom.xml", "org.junit.jupiter</groupId>", artifact[0] + "</groupId>");
    sample.replace("pom.xml", "junit-jupiter</artifactId>", artifact[1] + "</artifactId>");
    sample.replace("pom.xml", "5.14.4", artifact[2]);
    sample.replace("build.gradle", Framework.JUPITER.artifact, framework.artifact);
    sample.replace("build.gradle", Framework.JUPITER.gradle, framework.gradle);
    // Every repetition may add to this log, unless a test names other paths.
    sample.write("calls.log", "");
    sample.replace(
        "../parent/pom.xml",
        "<properties>",
        "<properties><redflag.allowedPaths>calls.log</redflag.allowedPaths>");
    configure("", "redflag { allowedPaths = ['calls.log'] }");
    main("public class Tickets { static int last; public static int next() { return ++last; } }");
    main("public class Sums { public static int twice(int n) { return n + n; } }");
    test(
        """
        public class Calls {
          /** Logs a call, and returns true if it is the first of this name in any JVM. */
          public static synchronized boolean log(String name) throws IOException {
            Path log = Files.writeString(Path.of("calls.log"), name + "\\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
            return Files.readAllLines(log).stream().filter(name::equals).count() == 1;
          }
        }
        """);
  }

  private SmallProject(String tool, Framework framework, String name) throws IOException {
    this.tool = tool;
    this.framework = framework;
    sample = isMaven() ? Maven.withPlugin(name) : GradlePluginIT.withPlugin(name);
  }

  /** Creates a project with the empty modules {@code core} and {@code app}, which depends on it. */
  static SmallProject withModules(String tool) throws IOException {
    SmallProject project = new SmallProject(tool, Framework.JUPITER, "shop");
    Distribution.delete(project.sample.file("core/src"));
    Distribution.delete(project.sample.file("app/src"));
    return project;
  }

  /** Returns Maven, and the Gradles that the property {@code redflag.gradles} names, if any. */
  static List<String> tools() {
    return Stream.concat(Stream.of(MAVEN), GradlePluginIT.gradles().stream())
        .filter(tool -> !tool.isEmpty())
        .toList();
  }

  boolean isMaven() {
    return tool.equals(MAVEN);
  }

  void main(String source) throws IOException {
    main(".", source);
  }

  void main(String module, String source) throws IOException {
    write(module + "/src/main", "", source);
  }

  void test(String source) throws IOException {
    test(".", source);
  }

  void test(String module, String source) throws IOException {
    write(module + "/src/test", "import " + framework.annotations + ".*;", source);
  }

  /** Commits all files as the branch {@code main} of a new repository. */
  void commit() throws IOException {
    paste(
            "git init -q -b main && git add . && git -c user.name=a -c user.email=a@example.invalid -c commit.gpgSign=false commit -q -m first")
        .passed();
  }

  private void write(String set, String imports, String source) throws IOException {
    Matcher name = Pattern.compile("class (\\w+)").matcher(source);
    assertThat(name.find()).isTrue();
    sample.write(
        set + "/java/com/acme/" + name.group(1) + ".java",
        "package com.acme; import java.io.*; import java.nio.file.*; import java.util.*; import java.util.concurrent.*;"
            + imports
            + '\n'
            + source);
  }

  /** Adds plugins to the POM, or lines to the build script. */
  void configure(String ofMaven, String ofGradle) throws IOException {
    sample.replace("pom.xml", "</plugins>", ofMaven + "</plugins>");
    sample.write("build.gradle", sample.read("build.gradle") + '\n' + ofGradle);
  }

  /** Adds libraries, each as {@code group:artifact:version}, perhaps with a classifier. */
  void depend(String... artifacts) throws IOException {
    for (String artifact : artifacts) {
      sample.replace(
          "pom.xml",
          "</dependencies>",
          "<dependency><groupId>%s</groupId><artifactId>%s</artifactId><version>%s</version><classifier>%s</classifier></dependency></dependencies>"
              .formatted((Object[]) (artifact + ':').split(":", -1)));
      configure("", "dependencies { implementation '" + artifact + "' }");
    }
  }

  /** Configures Surefire, or Gradle's test task. */
  void configureTests(String ofMaven, String ofGradle) throws IOException {
    configure(
        "<plugin><artifactId>maven-surefire-plugin</artifactId><version>3.5.4</version><configuration>"
            + ofMaven
            + "</configuration></plugin>",
        "test { " + ofGradle + " }");
  }

  /** Adds the class {@code Db}, with a database in memory that has these tables. */
  void database(String schema) throws IOException {
    main(
        """
        import java.sql.*;
        public class Db {
          static final String URL = "jdbc:h2:mem:shop;DB_CLOSE_DELAY=-1";
          public static int run(String sql) {
            try (Connection c = DriverManager.getConnection(URL); Statement s = c.createStatement()) {
              return s.execute(sql) && s.getResultSet().next() ? s.getResultSet().getInt(1) : 0;
            } catch (SQLException e) { throw new IllegalStateException(e); }
          }
          static { run("%s"); }
        }
        """
            .formatted(schema));
  }

  List<String> calls() throws IOException {
    return sample.read("calls.log").lines().toList();
  }

  /**
   * Runs the build. The words {@code deep}, {@code check}, {@code baseline} and {@code name=value}
   * stand for the tool's own.
   */
  Execution run(String... words) throws IOException {
    return Execution.of(sample.directory(), environment(), command(words));
  }

  Map<String, String> environment() {
    return isMaven() ? Maven.ENVIRONMENT : GradlePluginIT.ENVIRONMENT;
  }

  List<String> command(String... words) {
    String[] own = Stream.of(words).map(this::spelling).toArray(String[]::new);
    return isMaven() ? Maven.command(own) : GradlePluginIT.commandOf(tool, own);
  }

  /** Returns the feature release of the JDK that runs the build tool and its tests. */
  int javaVersion() throws IOException {
    String log = run("--version").passed();
    Matcher version = Pattern.compile("(?:JVM|Java version): +(\\d+)").matcher(log);
    assertThat(version.find()).as(log).isTrue();
    return Integer.parseInt(version.group(1));
  }

  /** Returns the name of the build's directory. */
  String output() {
    return isMaven() ? "target" : "build";
  }

  private String spelling(String word) {
    if (word.matches("\\w+=.*")) {
      return (isMaven() ? "-Dredflag." : "-Predflag.") + word;
    }
    return switch (word) {
      case "deep" -> isMaven() ? "redflag:deep" : "redflagDeep";
      case "baseline" -> isMaven() ? "redflag:baseline" : "redflagBaseline";
      case "check" -> isMaven() ? "verify" : "check";
      default -> word;
    };
  }

  /** Returns the commands of all entries in a log. */
  static List<String> repeatsIn(String log) {
    return log.lines()
        .filter(line -> line.contains("Repeat: "))
        .map(line -> line.split("Repeat: ", 2)[1])
        .toList();
  }

  /** Runs a printed command in a shell. */
  Execution paste(String command) throws IOException {
    Map<String, String> environment = new HashMap<>(GradlePluginIT.ENVIRONMENT);
    environment.putAll(Maven.ENVIRONMENT);
    List<String> path =
        List.of(
            Path.of(System.getProperty("dist.maven"), "bin").toString(),
            Distribution.HOME.resolve("bin").toString(),
            String.valueOf(new File(tool).getParent()),
            System.getenv("PATH"));
    environment.put("PATH", String.join(File.pathSeparator, path));
    return Execution.of(sample.directory(), environment, List.of("sh", "-c", command));
  }
}
