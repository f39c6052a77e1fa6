package dev.redflag.structure;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.InstanceofCheck;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import dev.redflag.agent.context.CallStack;
import dev.redflag.analysis.finding.Result;
import dev.redflag.runtime.thread.OwnPackages;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The package structure of all modules that make up the agent and the command. */
class ArchitectureTest {
  private static final Pattern PACKAGE = Pattern.compile("(?m)^package (.*);");
  private static final Pattern ARTIFACT = Pattern.compile("<artifactId>(redflag-[^<]*)<");

  private static final JavaClasses PRODUCT =
      new ClassFileImporter()
          .withImportOption(new ImportOption.DoNotIncludeTests())
          .withImportOption(location -> !location.contains("testing/testkit"))
          .importPackages("dev.redflag");

  @Test
  void noPackagesFormACycle() {
    assertThat(PRODUCT.containPackage("dev.redflag.instrument.weave")).isTrue();
    slices().matching("dev.redflag.(**)").should().beFreeOfCycles().check(PRODUCT);
  }

  /** The runtime has walkers of its own, because it may use no lambda. */
  @Test
  void oneClassWalksTheStackForTheAgent() {
    noClasses()
        .that()
        .resideOutsideOfPackage("dev.redflag..runtime..")
        .and()
        .doNotBelongToAnyOf(CallStack.class)
        .should()
        .dependOnClassesThat()
        .belongToAnyOf(StackWalker.Option.class)
        .check(PRODUCT);
    noClasses()
        .that()
        .resideOutsideOfPackage("dev.redflag..runtime..")
        .and()
        .doNotBelongToAnyOf(CallStack.class)
        .should()
        .callMethod(StackWalker.class, "getInstance")
        .check(PRODUCT);
  }

  /** A chain of such tests would still compile with a new kind. {@link Result#match} does not. */
  @Test
  void noMethodTestsForSeveralKindsOfResult() {
    List<String> kinds =
        Stream.of(Result.class.getPermittedSubclasses()).map(Class::getName).toList();
    for (JavaClass type : PRODUCT) {
      for (JavaCodeUnit method : type.getCodeUnits()) {
        assertThat(
                method.getInstanceofChecks().stream()
                    .map(InstanceofCheck::getRawType)
                    .map(JavaClass::getName)
                    .filter(kinds::contains)
                    .distinct())
            .as(method.getFullName())
            .hasSizeLessThan(2);
      }
    }
  }

  static Stream<String> coreModules() throws IOException {
    return Stream.concat(modulesIn("core").stream(), Stream.of("redflag-agent"));
  }

  /**
   * The features register themselves, so neither the core nor the agent's entry point names one in
   * an import, a string or a resource. Only {@code OwnPackages} lists their prefixes.
   */
  @ParameterizedTest
  @MethodSource("coreModules")
  void theCoreNamesNoFeature(String module) throws IOException {
    Set<String> packages = packagesOf(modulesIn("features").toArray(String[]::new));
    packages.remove("java.redflag"); // Instrumented code finds the hooks of all modules there.
    assertThat(packages)
        .contains("dev.redflag.rows", "dev.redflag.explore.runtime.hook", "dev.redflag.predict");
    for (Path file : mainFilesOf(module)) {
      if (!file.endsWith("OwnPackages.java")) {
        String text = Files.readString(file).replace('/', '.');
        assertThat(packages).as("%s", file).noneMatch(text::contains);
      }
    }
  }

  @Test
  void noCoreModuleDependsOnAFeature() throws IOException {
    Set<String> core = artifactsIn("core");
    assertThat(core).contains("redflag-runtime", "redflag-text", "redflag-agent-core");
    for (String module : modulesIn("core")) {
      assertThat(artifactsNamedBy(module))
          .as(module)
          .allMatch(name -> core.contains(name) || name.equals("redflag-testkit"));
    }
  }

  @Test
  void aFeaturesPackagesAreNamedAfterIt() throws IOException {
    for (String module : modulesIn("features")) {
      String name =
          module.equals("features/rehearsals")
              ? "rows"
              : module.substring("features/".length()).replace('-', '.');
      String hooks = module.endsWith("-runtime") ? "|java.redflag" : "";
      assertThat(packagesOf(module))
          .as(module)
          .isNotEmpty()
          .allMatch(p -> p.matches("dev.redflag." + name + "(\\..*)?" + hooks));
    }
  }

  /** A feature that {@code OwnPackages} missed would be instrumented, and shown in findings. */
  @Test
  void theAgentKnowsThePackagesOfItsFeatures() throws IOException {
    for (String module : modulesIn("features")) {
      if (module.endsWith("-runtime")) {
        assertThat(packagesOf(module)).allMatch(p -> OwnPackages.isRuntime(p + ".X"));
      } else if (Files.exists(Path.of("..", module, "src/main/resources/dev/redflag/agent"))) {
        assertThat(packagesOf(module)).allMatch(p -> OwnPackages.isAgent(p + ".X"));
      }
    }
  }

  private static List<String> modulesIn(String directory) throws IOException {
    try (Stream<Path> modules = Files.list(Path.of("..", directory))) {
      return modules
          .filter(module -> Files.exists(module.resolve("pom.xml")))
          .map(module -> directory + "/" + module.getFileName())
          .sorted()
          .toList();
    }
  }

  private static Set<String> packagesOf(String... modules) throws IOException {
    Set<String> packages = new TreeSet<>();
    for (Path file : mainFilesOf(modules)) {
      Matcher declaration = PACKAGE.matcher(Files.readString(file));
      if (declaration.find()) {
        packages.add(declaration.group(1));
      }
    }
    return packages;
  }

  private static Set<String> artifactsIn(String directory) throws IOException {
    Set<String> artifacts = new TreeSet<>();
    for (String module : modulesIn(directory)) {
      artifacts.add(artifactsNamedBy(module).get(0));
    }
    return artifacts;
  }

  /** Returns a module's own artifact, and then those of Redflag on which it depends. */
  private static List<String> artifactsNamedBy(String module) throws IOException {
    String pom = Files.readString(Path.of("..", module, "pom.xml"));
    return ARTIFACT.matcher(pom).results().map(match -> match.group(1)).toList();
  }

  @Test
  void theAgentWithoutItsFeaturesStaysSmall() throws IOException {
    long lines = 0;
    for (Path file : mainFilesOf("core/agent", "redflag-agent")) {
      lines += Files.readAllLines(file).size();
    }
    assertThat(lines).isBetween(1L, 11_500L);
  }

  private static List<Path> mainFilesOf(String... modules) throws IOException {
    List<Path> all = new ArrayList<>();
    for (String module : modules) {
      try (Stream<Path> files = Files.walk(Path.of("..", module, "src/main"))) {
        files.filter(Files::isRegularFile).forEach(all::add);
      }
    }
    return all;
  }

  /** The hooks are where instrumented code enters both the core and the JDK model. */
  @Test
  void theRuntimesCoreImportsNeitherTheJdkModelNorAMode() {
    noClasses()
        .that(
            resideInAnyPackage("dev.redflag.runtime..")
                .and(
                    not(
                        resideInAnyPackage(
                            "dev.redflag.runtime.jdk..",
                            "dev.redflag.runtime.mode..",
                            "dev.redflag.runtime.hook.."))))
        .should()
        .dependOnClassesThat(
            resideInAnyPackage("dev.redflag.runtime.jdk..", "dev.redflag.runtime.mode.."))
        .check(PRODUCT);
  }

  @Test
  void neitherTheJdkModelNorTheWeaverImportsAMode() {
    noClasses()
        .that(
            resideInAnyPackage(
                "dev.redflag.runtime.jdk..",
                "dev.redflag.runtime.hook..",
                "dev.redflag.instrument.jdk..",
                "dev.redflag.instrument.classfile..",
                "dev.redflag.instrument.flow..",
                "dev.redflag.instrument.optimize..",
                "dev.redflag.instrument.weave..",
                "dev.redflag.instrument.flow..",
                "dev.redflag.instrument.optimize..",
                "dev.redflag.instrument.classfile..",
                "dev.redflag.instrument.config.."))
        .should()
        .dependOnClassesThat(resideInAnyPackage("dev.redflag..mode.."))
        .check(PRODUCT);
  }

  @Test
  void onlyAdaptersAndTheirRouterKnowAFramework() {
    noClasses()
        .that()
        .resideOutsideOfPackage("dev.redflag..frameworks..")
        .should()
        .dependOnClassesThat(
            resideInAnyPackage(
                "dev.redflag.agent.mode.frameworks.junit4",
                "dev.redflag.agent.mode.frameworks.platform",
                "dev.redflag.agent.mode.frameworks.testng"))
        .check(PRODUCT);
  }

  /** Adapters use reflection, so a framework shows in names and strings. Prose may mention one. */
  @Test
  void noFeatureNamesATestFrameworkOutsideItsAdapters() throws IOException {
    Pattern framework =
        Pattern.compile(
            "(?<!redflag.)junit|Junit|JUNIT|jupiter|Jupiter[A-Z(]|JUPITER|[tT]est[nN]g|TESTNG");
    for (String root :
        List.of(
            "core/agent/src/main/java/dev/redflag/agent/tests",
            "features/explore/src/main/java",
            "features/explore-runtime/src/main/java",
            "features/production-runtime/src/main/java",
            "features/twins/src/main/java",
            "core/runtime/src/main/java/dev/redflag/runtime/mode")) {
      try (Stream<Path> files = Files.walk(Path.of("..", root))) {
        for (Path file : files.filter(Files::isRegularFile).toList()) {
          if (!file.getParent().endsWith("frameworks")) {
            assertThat(Files.readAllLines(file)).as("%s", file).noneMatch(framework.asPredicate());
          }
        }
      }
    }
  }
}
