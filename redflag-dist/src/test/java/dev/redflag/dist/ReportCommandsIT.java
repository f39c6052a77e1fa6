package dev.redflag.dist;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The HTML report of an ordinary check has a command that shows each result again. */
@Tag("full")
class ReportCommandsIT {
  private static final Pattern COMMAND = Pattern.compile("Repeat: <code>(.*?)</code>");

  static List<String> tools() {
    return SmallProject.tools();
  }

  private static SmallProject racing(String tool) throws IOException {
    SmallProject project = new SmallProject(tool, SmallProject.Framework.JUPITER);
    project.test("class SumsTest { @Test void adds() throws Exception { Calls.log(\"adds\"); } }");
    project.test(
        "class TicketsTest { @Test void counts() throws Exception { Thread other = new Thread(Tickets::next); other.start(); Tickets.next(); other.join(); } }");
    return project;
  }

  private static String commandIn(SmallProject project, String report) throws IOException {
    Matcher command = COMMAND.matcher(project.sample.read(report + "/index.html"));
    assertThat(command.find()).isTrue();
    return command.group(1).replace("&quot;", "\"").replace("&amp;", "&");
  }

  @ParameterizedTest
  @MethodSource("tools")
  void aRaceOfABuildHasTheCommandOfItsTest(String tool) throws Exception {
    SmallProject project = racing(tool);
    project.run("check").failed();

    String command =
        commandIn(project, project.isMaven() ? "target/redflag" : "build/reports/redflag");

    assertThat(project.paste(command).failed()).contains("com.acme.Tickets.last");
    assertThat(project.calls()).containsExactly("adds");
  }

  @Test
  void aRaceOfALaunchHasACommandThatOnlyTests() throws Exception {
    SmallProject project = racing(SmallProject.MAVEN);
    project
        .paste("redflag run --report out -- " + String.join(" ", Maven.command("package")))
        .failed();

    String command = commandIn(project, "out");

    assertThat(command).startsWith("redflag run ").endsWith(" test");
    assertThat(project.paste(command).failed()).contains("com.acme.Tickets.last");
  }
}
