package dev.redflag.agent.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.sun.jdi.Bootstrap;
import com.sun.jdi.ReferenceType;
import com.sun.jdi.StackFrame;
import com.sun.jdi.VirtualMachine;
import com.sun.jdi.connect.Connector;
import com.sun.jdi.connect.LaunchingConnector;
import com.sun.jdi.event.ClassPrepareEvent;
import com.sun.jdi.event.Event;
import com.sun.jdi.event.EventSet;
import com.sun.jdi.event.ExceptionEvent;
import com.sun.jdi.event.VMDisconnectEvent;
import com.sun.jdi.request.ClassPrepareRequest;
import dev.redflag.pairs.file.PairGroup;
import dev.redflag.pairs.file.PairSite;
import dev.redflag.pairs.file.Pairs;
import dev.redflag.pairs.file.PairsFile;
import dev.redflag.runtime.race.RaceBreakpoint;
import dev.redflag.runtime.site.SiteName;
import dev.redflag.testkit.jvm.Findings.Finding;
import dev.redflag.testkit.jvm.ForkedJvm;
import dev.redflag.testkit.jvm.Jdk;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import programs.model.AllocationSites;

/**
 * The features of RaceTrack, MultiRace and DataCollider that concern what is checked and how it is
 * reported.
 */
class PapersIT {
  @TempDir Path directory;

  private ModelRun run(String... options) {
    return ModelRun.of(Jdk.running(), directory, "Papers", options);
  }

  @Test
  void aStatisticIsRecognizedByItsUseAndNotByItsName() {
    assertThat(run().findings())
        .extracting(Finding::variable, Finding::type)
        .contains(
            tuple("programs.model.Papers.n", "statistics-counter"),
            tuple("programs.model.Papers.ticketCount", "lost-update"));
  }

  @Test
  void anObjectLevelWarningDoesNotNameTheFieldOfTheEarlierAccess() {
    assertThat(run("detector=racetrack").outcome().stderr())
        .contains("Previous write of some field of the same object by")
        .doesNotContain("Previous write of programs.model.Papers$Account");
  }

  @Test
  void multiRaceReportsEveryRaceAndChoosesTheGranularityByClass() {
    ModelRun run = run("detector=multirace:all:objects@programs.model.Papers$Point");
    assertThat(run.variables("proved")).containsExactlyInAnyOrder("n", "ticketCount", "once");
    assertThat(run.variables("suspected")).containsExactly("programs.model.Papers$Point.y");
  }

  @Test
  void multiRaceChoosesTheGranularityByAllocationSite() {
    String site = "@new=programs.model.AllocationSites";
    ModelRun run =
        ModelRun.of(
            Jdk.running(),
            directory,
            "AllocationSites",
            String.join(
                ":",
                "detector=multirace:all",
                "objects" + site + ".coarsePoint",
                "array=whole" + site + "#" + AllocationSites.GRID_LINE,
                "objects" + site + ".missing"));
    assertThat(run.findings())
        .extracting(finding -> finding.accesses().get(0).site().replaceAll(".*lambda\\$|\\$.*", ""))
        .containsOnly("shareCoarsePoint", "shareCoarseRow");
    assertThat(run.outcome().stderr())
        .contains("allocationsites.missing' matched no allocation")
        .containsOnlyOnce("matched no allocation");
  }

  @Test
  void aPairsFileLimitsWhatIsChecked() throws Exception {
    Finding sale =
        run().findings().stream()
            .filter(finding -> finding.variable().endsWith("ticketCount"))
            .findFirst()
            .orElseThrow();
    List<PairSite> sites = new ArrayList<>();
    for (var access : sale.accesses()) {
      sites.add(new PairSite(SiteName.parse(access.site()), false));
    }
    Path pairs = directory.resolve("papers.pairs");
    PairsFile.write(
        new Pairs("programs.model.Papers", List.of(new PairGroup(sale.variable(), sites))), pairs);
    run("pairs=" + pairs).provesOnly("ticketCount");
    run("pairs=" + pairs, "detector=djit").provesOnly("ticketCount");
  }

  @Tag("full")
  @Test
  @Tag("gate")
  void aDebuggerStopsInTheRacingThreadAndContinues() throws Exception {
    LaunchingConnector connector = Bootstrap.virtualMachineManager().defaultConnector();
    Map<String, Connector.Argument> arguments = connector.defaultArguments();
    arguments
        .get("options")
        .setValue("\"-javaagent:" + ForkedJvm.agentJar() + "=quiet\" -cp " + ModelRun.PROGRAMS);
    arguments.get("main").setValue("programs.model.Papers");
    VirtualMachine vm = connector.launch(arguments);
    try {
      assertThat(methodsAtStops(vm)).contains("count", "sell");
      assertThat(vm.process().waitFor()).isZero();
    } finally {
      vm.process().destroyForcibly();
    }
  }

  private static Set<String> methodsAtStops(VirtualMachine vm) throws Exception {
    ClassPrepareRequest start = vm.eventRequestManager().createClassPrepareRequest();
    start.addClassFilter("programs.model.Papers");
    start.enable();
    Set<String> methods = new HashSet<>();
    while (true) {
      EventSet events = vm.eventQueue().remove();
      for (Event event : events) {
        if (event instanceof VMDisconnectEvent) {
          return methods;
        } else if (event instanceof ClassPrepareEvent) {
          ReferenceType breakpoint = vm.classesByName(RaceBreakpoint.class.getName()).get(0);
          vm.eventRequestManager().createExceptionRequest(breakpoint, true, false).enable();
        } else if (event instanceof ExceptionEvent stop) {
          for (StackFrame frame : stop.thread().frames()) {
            methods.add(frame.location().method().name());
          }
        }
      }
      events.resume();
    }
  }
}
