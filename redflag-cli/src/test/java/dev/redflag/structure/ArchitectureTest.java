package dev.redflag.structure;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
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
}
