package dev.redflag.structure;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.Architectures.layeredArchitecture;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import dev.redflag.runtime.thread.OwnPackages;
import java.util.Set;

/**
 * What the runtime and the detectors may depend on: little of the JDK, and each other in layers.
 */
@AnalyzeClasses(
    packages = {"dev.redflag", "java.redflag"},
    importOptions = {ImportOption.DoNotIncludeTests.class, LayersTest.NoTestkit.class})
class LayersTest {
  /** The collections that the runtime uses; none of their methods is observed at a call of ours. */
  private static final Set<String> COLLECTIONS =
      Set.of(
          "java.util.ArrayList",
          "java.util.Arrays",
          "java.util.BitSet",
          "java.util.Collection",
          "java.util.HashMap",
          "java.util.HashSet",
          "java.util.Iterator",
          "java.util.LinkedHashMap",
          "java.util.List",
          "java.util.Locale",
          "java.util.Map",
          "java.util.Map$Entry",
          "java.util.Set");

  /**
   * What a {@link StackWalker} takes and gives; used with a class of our own, not with a lambda.
   */
  private static final Set<String> WALKED =
      Set.of("java.util.function.Function", "java.util.stream.Stream");

  private static DescribedPredicate<JavaClass> allowed() {
    return DescribedPredicate.describe(
        "are of java.lang, its invoke, ref and reflect, the two internal packages, ours, or one of"
            + " the listed collections",
        c -> {
          String p = c.getBaseComponentType().getPackageName();
          return p.isEmpty() // primitive
              || OwnPackages.isRuntime(p + ".")
              || p.equals("org.jspecify.annotations") // not needed at run time
              || p.equals("java.lang")
              || p.equals("java.lang.annotation")
              || p.equals("java.lang.invoke")
              || p.equals("java.lang.ref")
              || p.equals("java.lang.reflect")
              || p.equals("java.lang.runtime")
              || p.equals("jdk.internal.misc")
              || p.equals("jdk.internal.vm.annotation")
              || p.equals("org.jspecify.annotations") // ignored by the JVM where they are missing
              || COLLECTIONS.contains(c.getBaseComponentType().getName())
              || WALKED.contains(c.getBaseComponentType().getName());
        });
  }

  @ArchTest
  static final ArchRule littleOfTheJdk =
      classes()
          .that()
          .resideInAnyPackage("dev.redflag..runtime..", "dev.redflag.detectors..", "java.redflag..")
          .should()
          .onlyDependOnClassesThat(allowed());

  @ArchTest
  static final ArchRule layers =
      layeredArchitecture()
          .consideringOnlyDependenciesInLayers()
          .layer("clock")
          .definedBy("dev.redflag.runtime.clock..")
          .layer("memory")
          .definedBy("dev.redflag.runtime.memory..")
          .layer("format")
          .definedBy("dev.redflag.runtime.format..")
          .layer("shadow")
          .definedBy("dev.redflag.runtime.shadow..")
          .layer("sync")
          .definedBy("dev.redflag.runtime.sync..")
          .layer("site")
          .definedBy("dev.redflag.runtime.site..")
          .layer("thread")
          .definedBy("dev.redflag.runtime.thread..")
          .layer("work")
          .definedBy("dev.redflag.runtime.work..")
          .layer("race")
          .definedBy("dev.redflag.runtime.race..", "dev.redflag.runtime.doubt..")
          .layer("detector")
          .definedBy("dev.redflag.runtime.detector..")
          .layer("jdk")
          .definedBy(
              "dev.redflag.runtime.jdk.sync..",
              "dev.redflag.runtime.jdk.objects..",
              "dev.redflag.runtime.jdk.net..")
          .layer("hook")
          .definedBy("dev.redflag.runtime.hook..")
          .layer("woven")
          .definedBy("java.redflag..")
          .layer("detectors")
          .definedBy(
              "dev.redflag.detectors..",
              "dev.redflag.record.runtime",
              "dev.redflag.predict.runtime.[deadlock|detector|race]",
              "dev.redflag.production.runtime.[caper|datacollider|litehb|racechaser]")
          .whereLayer("clock")
          .mayNotAccessAnyLayer()
          .whereLayer("memory")
          .mayNotAccessAnyLayer()
          .whereLayer("format")
          .mayNotAccessAnyLayer()
          .whereLayer("shadow")
          .mayOnlyAccessLayers("clock", "memory")
          .whereLayer("sync")
          .mayOnlyAccessLayers("clock", "memory", "shadow")
          .whereLayer("site")
          .mayOnlyAccessLayers("clock", "memory", "shadow", "sync")
          .whereLayer("thread")
          .mayOnlyAccessLayers("clock", "memory", "shadow", "sync")
          .whereLayer("work")
          .mayOnlyAccessLayers("shadow", "thread")
          .whereLayer("race")
          .mayOnlyAccessLayers("clock", "memory", "shadow", "sync", "site", "thread", "work")
          .whereLayer("detector")
          .mayOnlyAccessLayers("clock", "memory", "shadow", "sync", "site", "thread", "race")
          .whereLayer("hook")
          .mayOnlyBeAccessedByLayers("woven")
          .whereLayer("woven")
          .mayOnlyAccessLayers("hook", "jdk", "shadow", "site", "thread", "work")
          .whereLayer("detectors")
          .mayNotBeAccessedByAnyLayer();

  @ArchTest
  static final ArchRule noCycles =
      slices().matching("dev.redflag.runtime.(**)").should().beFreeOfCycles();

  @ArchTest
  static final ArchRule detectorsAreApart =
      slices().matching("dev.redflag.detectors.(*)..").should().beFreeOfCycles();

  @ArchTest
  static final ArchRule rawMemoryOnlyWhereItMustBe =
      noClasses()
          .that()
          .resideInAnyPackage("dev.redflag.runtime.race..", "dev.redflag.runtime.detector..")
          .and()
          .doNotHaveSimpleName("DetachedShadow")
          .should()
          .dependOnClassesThat()
          .resideInAPackage("jdk.internal.misc..");

  private static final String[] JAVA = {
    "java.lang..", "java.util", "java.util.function", "org.jspecify.annotations"
  };

  /** The testkit is on the class path, but not in the jar. */
  static final class NoTestkit implements ImportOption {
    @Override
    public boolean includes(com.tngtech.archunit.core.importer.Location location) {
      return !location.contains("testing/testkit");
    }
  }

  private static String[] and(String... more) {
    String[] all = java.util.Arrays.copyOf(JAVA, JAVA.length + more.length);
    System.arraycopy(more, 0, all, JAVA.length, more.length);
    return all;
  }

  @ArchTest
  static final ArchRule runtimeStandsOnTheJdkAlone =
      classes()
          .that()
          .resideInAnyPackage("dev.redflag.runtime..", "java.redflag..")
          .should()
          .onlyDependOnClassesThat()
          .resideInAnyPackage(
              and(
                  "dev.redflag..runtime..", // A feature's hook class calls its own runtime.
                  "java.redflag..",
                  "java.util.stream", // StackWalker hands out frames as a stream
                  "jdk.internal.misc..",
                  "jdk.internal.vm.annotation.."));

  @ArchTest
  static final ArchRule runtimeNeverLoadsWhatItObserves =
      noClasses()
          .that()
          .resideInAnyPackage("dev.redflag..runtime..", "dev.redflag.detectors..")
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage("java.util.concurrent..");

  @ArchTest
  static final ArchRule detectorsStandOnTheRuntime =
      classes()
          .that()
          .resideInAPackage("dev.redflag.detectors..")
          .should()
          .onlyDependOnClassesThat()
          .resideInAnyPackage(
              and(
                  "dev.redflag.detectors..",
                  "dev.redflag.runtime..",
                  "jdk.internal.misc..",
                  "jdk.internal.vm.annotation.."));

  @ArchTest
  static final ArchRule theTextReaderStandsOnTheJdkAndCommonsIo =
      classes()
          .that()
          .resideInAPackage("dev.redflag.text..")
          .should()
          .onlyDependOnClassesThat()
          .resideInAnyPackage(
              "dev.redflag.text..", "java..", "org.jspecify..", "org.apache.commons.io..");

  /** One class for each of the ways to weave, of which a JVM sees one. */
  @ArchTest
  static final ArchRule wovenCodeCallsOneClass =
      classes()
          .that()
          .resideInAPackage("java.redflag..")
          .and()
          .doNotHaveSimpleName("package-info")
          .should()
          .haveSimpleName("Hook")
          .orShould()
          .haveSimpleName("JvmHook")
          .orShould()
          .haveSimpleName("AgentMain")
          .orShould()
          .haveSimpleName("SiteHook")
          .orShould()
          .haveSimpleName("EscapeHook")
          .orShould()
          .haveSimpleName("FastHook")
          .orShould()
          .haveSimpleName("ScheduleHook")
          .orShould()
          .haveSimpleName("AllocationSiteHook")
          .orShould()
          .haveSimpleName("TestHook")
          .orShould()
          .haveSimpleName("TwinHook")
          .orShould()
          .haveSimpleName("RowHook")
          .orShould()
          .haveSimpleNameStartingWith("Explore");

  @ArchTest
  static final ArchRule theFirstClassesNeedNothing =
      classes()
          .that()
          .resideInAPackage("dev.redflag.agent.boot..")
          .should()
          .onlyDependOnClassesThat()
          .resideInAnyPackage("dev.redflag.agent.boot..", "java..");

  @ArchTest
  static final ArchRule dependenciesPointTowardsTheRuntime =
      com.tngtech.archunit.library.Architectures.layeredArchitecture()
          .consideringOnlyDependenciesInLayers()
          .layer("runtime")
          .definedBy("dev.redflag.runtime..")
          .layer("detectors")
          .definedBy("dev.redflag.detectors..")
          .layer("happens-before")
          .definedBy("dev.redflag.happensbefore..")
          .layer("instrument")
          .definedBy("dev.redflag.instrument..")
          .layer("analysis")
          .definedBy("dev.redflag.analysis..")
          .layer("report")
          .definedBy("dev.redflag.report..")
          .layer("agent")
          .definedBy(
              "dev.redflag.agent..",
              "dev.redflag.deep..",
              "dev.redflag.explore..",
              "dev.redflag.predict..",
              "dev.redflag.production..",
              "dev.redflag.repeat..",
              "dev.redflag.record..",
              "dev.redflag.rows..",
              "dev.redflag.twins..")
          .whereLayer("agent")
          .mayNotBeAccessedByAnyLayer()
          .whereLayer("report")
          .mayOnlyBeAccessedByLayers("agent")
          .whereLayer("analysis")
          .mayOnlyBeAccessedByLayers("report", "agent")
          .whereLayer("instrument")
          .mayOnlyBeAccessedByLayers("agent")
          .whereLayer("happens-before")
          .mayOnlyBeAccessedByLayers("instrument", "agent")
          .whereLayer("detectors")
          .mayOnlyBeAccessedByLayers("agent");

  @ArchTest
  static final ArchRule packagesOfTheAgentHaveNoCycle =
      slices().matching("dev.redflag.agent.(*)..").should().beFreeOfCycles();

  @ArchTest
  static final ArchRule packagesOfTheAnalysisHaveNoCycle =
      slices().matching("dev.redflag.analysis.(*)..").should().beFreeOfCycles();

  @ArchTest
  static final ArchRule packagesOfTheReportHaveNoCycle =
      slices().matching("dev.redflag.report.(*)..").should().beFreeOfCycles();
}
