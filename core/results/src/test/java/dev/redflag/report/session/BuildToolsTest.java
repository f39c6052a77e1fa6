package dev.redflag.report.session;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.report.session.BuildToolMark.Role;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BuildToolsTest {
  @ParameterizedTest
  @CsvSource({
    "'', true",
    "JavaProbe, true",
    "com.sun.tools.javac.Main A.java, true",
    "jdk.compiler/com.sun.tools.javac.Main A.java, true",
    "org.codehaus.plexus.classworlds.launcher.Launcher verify, true",
    "jdk.compiler/com.sun.tools.javac.launcher.Main A.java, false",
    "surefirebooter.jar, false",
    "com.acme.Main, false"
  })
  void onlyAToolMayRunWithoutTheAgent(String command, boolean isTool) {
    assertThat(BuildTools.runsNoProgram(command, ".")).isEqualTo(isTool);
  }

  @ParameterizedTest
  @CsvSource(
      quoteCharacter = '"',
      value = {
        "org.codehaus.plexus.classworlds.launcher.Launcher test, boot.jar, CLIENT",
        "org.codehaus.plexus.classworlds.launcher.Launcher compile exec:java, boot.jar,",
        "/a b/gradle/wrapper/gradle-wrapper.jar test, /a b/gradle/wrapper/gradle-wrapper.jar, CLIENT",
        "/g/lib/gradle-gradle-cli-main-9.3.1.jar test, /g/lib/gradle-gradle-cli-main-9.3.1.jar, CLIENT",
        "org.gradle.launcher.daemon.bootstrap.GradleDaemon 8.11.1, d.jar, DAEMON",
        "worker.org.gradle.process.internal.worker.GradleWorkerMain 'Gradle Worker Daemon 1', w.jar, DAEMON",
        "worker.org.gradle.process.internal.worker.GradleWorkerMain 'Gradle Test Executor 1', w.jar,",
        "/p/target/surefire/surefirebooter-1.jar /p, /p/target/surefire/surefirebooter-1.jar,",
        "com.acme.Main gradle-wrapper.jar, app.jar,"
      })
  void recognizesBuildToolsButNotTheirTestJvms(String command, String classPath, Role role) {
    assertThat(BuildTools.roleOf(command, classPath)).isEqualTo(role);
  }
}
