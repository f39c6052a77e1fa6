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
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The package structure of all modules that make up the agent and the command. */
class ArchitectureTest {
  private static final JavaClasses PRODUCT =
      new ClassFileImporter()
          .withImportOption(new ImportOption.DoNotIncludeTests())
          .withImportOption(location -> !location.contains("redflag-testkit"))
          .importPackages("dev.redflag");

  @Test
  void noPackagesFormACycle() {
    assertThat(PRODUCT.containPackage("dev.redflag.instrument.weave")).isTrue();
    slices().matching("dev.redflag.(**)").should().beFreeOfCycles().check(PRODUCT);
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
  void onlyTheRouterUsesTheAdapterOfAFramework() {
    noClasses()
        .that()
        .resideOutsideOfPackage("dev.redflag.agent.mode.frameworks..")
        .should()
        .dependOnClassesThat(resideInAnyPackage("dev.redflag.agent.mode.frameworks.*.."))
        .check(PRODUCT);
  }

  /** Adapters use reflection, so a framework shows in names and strings. Prose may mention one. */
  @Test
  void noFeatureNamesATestFramework() throws IOException {
    Pattern framework =
        Pattern.compile(
            "(?<!redflag.)junit|Junit|JUNIT|jupiter|Jupiter[A-Z(]|JUPITER|[tT]est[nN]g|TESTNG");
    for (String root :
        List.of(
            "agent/src/main/java/dev/redflag/agent/tests",
            "agent/src/main/java/dev/redflag/agent/mode/explore",
            "agent/src/main/java/dev/redflag/agent/mode/twins",
            "instrument/src/main/java/dev/redflag/instrument/mode/explore",
            "runtime/src/main/java/dev/redflag/runtime/mode")) {
      try (Stream<Path> files = Files.walk(Path.of("../redflag-" + root))) {
        for (Path file : files.filter(Files::isRegularFile).toList()) {
          assertThat(Files.readAllLines(file)).as("%s", file).noneMatch(framework.asPredicate());
        }
      }
    }
  }
}
