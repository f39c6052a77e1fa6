package dev.redflag.structure;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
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

/** The package structure of all modules that make up the agent and the command. */
class ArchitectureTest {
  private static final Pattern PACKAGE = Pattern.compile("(?m)^package (.*);");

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

  /**
   * The features register themselves, so neither the core nor the agent's entry point needs one.
   */
  @Test
  void theCoreNamesNoFeature() throws IOException {
    Set<String> packages = new TreeSet<>();
    for (Path file :
        mainFilesOf(
            "features/explore", "features/repeat", "features/production", "features/deep")) {
      Matcher declaration = PACKAGE.matcher(Files.readString(file));
      if (declaration.find()) {
        packages.add(declaration.group(1));
      }
    }
    assertThat(packages).contains("dev.redflag.rows", "dev.redflag.production.attach");
    for (Path file :
        mainFilesOf("core/agent", "core/instrument", "core/results", "redflag-agent")) {
      String text = Files.readString(file).replace('/', '.');
      assertThat(packages).as("%s", file).noneMatch(text::contains);
    }
  }

  @Test
  void theAgentWithoutItsFeaturesStaysSmall() throws IOException {
    long lines = 0;
    for (Path file : mainFilesOf("core/agent", "redflag-agent")) {
      lines += Files.readAllLines(file).size();
    }
    assertThat(lines).isBetween(1L, 20_000L);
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
            "features/repeat/src/main/java/dev/redflag/twins",
            "features/repeat/src/main/java/dev/redflag/repeat",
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
