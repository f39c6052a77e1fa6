package dev.redflag.agent.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.testkit.jvm.Findings.Finding;
import dev.redflag.testkit.jvm.ForkedJvm;
import dev.redflag.testkit.jvm.Jdk;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The JDK's libraries are instrumented, and each object that a program misuses gets one finding.
 */
@ParameterizedClass
@MethodSource("dev.redflag.testkit.jvm.Jdk#all")
class JdkLibrariesIT {
  private static final String VERIFY = "-XX:+BytecodeVerificationLocal";

  private final Jdk jdk;
  @TempDir Path directory;

  JdkLibrariesIT(Jdk jdk) {
    this.jdk = jdk;
  }

  private ModelRun run(String program, String... options) {
    ForkedJvm jvm =
        ForkedJvm.of(jdk)
            .classPath(ModelRun.PROGRAMS)
            .option("-XX:+UnlockDiagnosticVMOptions", VERIFY, "-XX:TieredStopAtLevel=1");
    return ModelRun.of(jvm, directory, program, options);
  }

  private static List<Finding> open(ModelRun run) {
    return run.findings().stream().filter(finding -> !finding.suppressed()).toList();
  }

  @Tag("full")
  @ParameterizedTest
  @ValueSource(strings = {"mode=precise", "mode=fast"})
  void eachMisusedObjectHasOneFinding(String mode) {
    ModelRun run = run("LibraryMisuses", mode);
    assertThat(open(run))
        .as(run.outcome().stderr())
        .allMatch(finding -> finding.confidence().equals("proved"))
        .extracting(Finding::variable)
        .containsExactlyInAnyOrder(
            "javax.xml.parsers.DocumentBuilder",
            "javax.xml.parsers.DocumentBuilder",
            "javax.xml.parsers.SAXParser",
            "javax.xml.transform.Transformer",
            "org.w3c.dom.Document",
            "javax.swing.table.DefaultTableModel",
            "javax.swing.DefaultListModel",
            "javax.swing.tree.DefaultMutableTreeNode",
            "java.awt.Point",
            "java.awt.geom.AffineTransform",
            "java.sql.Timestamp");
    assertThat(run.outcome().stderr())
        .contains(
            "Held in: programs.model.LibraryMisuses.otherBuilder",
            "LibraryMisuses.parse(LibraryMisuses.java:");
  }

  @Tag("full")
  @ParameterizedTest
  @ValueSource(strings = {"mode=precise", "mode=fast"})
  void correctUsesAreSilent(String mode) {
    ModelRun run = run("LibraryUses", mode);
    assertThat(open(run)).as(run.outcome().stderr()).isEmpty();
    assertThat(run.outcome().stderr()).doesNotContain("checked:");
  }

  @Test
  void includesNameOtherJdkClassesOrLearnWhyNot() {
    ModelRun run =
        run(
            "NamedLibraries",
            "includes=programs:javax.naming.directory:java.text.ParsePosition:java.util.HashMap:java.io.File:java.util.logging.Logger");
    run.provesOnly(
        "javax.naming.directory.SearchControls", "java.text.ParsePosition", "java.awt.Point");
    assertThat(run.outcome().stderr().replaceAll("\\s+", " "))
        .contains(
            "java.util.HashMap is not checked: Redflag itself runs on",
            "java.io.File is not checked: the JVM or the agent loaded it before",
            "java.util.logging.Logger is not checked: built-in rules")
        .doesNotContain("matched no class");
  }

  @Test
  void aWildcardNamesNoJdkClassAndAnExcludeCanNameAModule() {
    run("NamedLibraries", "includes=*", "excludes=java.desktop").provesOnly();
  }
}
