package dev.redflag.cli.explore;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.jdi.Bootstrap;
import com.sun.jdi.Method;
import com.sun.jdi.VirtualMachine;
import com.sun.jdi.connect.Connector;
import com.sun.jdi.connect.ListeningConnector;
import com.sun.jdi.event.BreakpointEvent;
import com.sun.jdi.event.ClassPrepareEvent;
import com.sun.jdi.event.Event;
import com.sun.jdi.event.EventSet;
import com.sun.jdi.event.VMDisconnectEvent;
import com.sun.jdi.request.ClassPrepareRequest;
import dev.redflag.testkit.jvm.Jdk;
import dev.redflag.testkit.jvm.Outcome;
import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A debugger stops in both threads of a replayed schedule, which then fails as before. */
@Tag("full")
class DebuggedReplayIT {
  private static final String TEST = "Samples$Noisy";

  @TempDir Path classes;
  @TempDir Path directory;

  @Test
  void breakpointsAreHitInTheFailingSchedule() throws Exception {
    String classPath = classes + File.pathSeparator + Exploring.junit();
    Exploring.compile(Jdk.running(), "programs", classes, classPath);
    Exploring.compile(Jdk.running(), "tests", classes, classPath);
    Exploring user = new Exploring(Jdk.running(), directory, classes);
    assertThat(user.test("", TEST).status()).isEqualTo(66);
    String replay = "--replay=" + user.run().failures().get(0).schedule();

    ListeningConnector socket =
        Bootstrap.virtualMachineManager().listeningConnectors().stream()
            .filter(connector -> connector.name().equals("com.sun.jdi.SocketListen"))
            .findFirst()
            .orElseThrow();
    Map<String, Connector.Argument> arguments = socket.defaultArguments();
    arguments.get("localAddress").setValue("127.0.0.1");
    arguments.get("port").setValue("0");
    String address = socket.startListening(arguments);
    try {
      FutureTask<List<String>> stops = new FutureTask<>(() -> debug(socket.accept(arguments)));
      new Thread(stops, "debugger").start();
      String port = address.substring(address.lastIndexOf(':') + 1);
      String debugger = "-agentlib:jdwp=transport=dt_socket,address=127.0.0.1:" + port;
      Outcome replayed = user.test(replay, debugger + " " + TEST);

      assertThat(replayed.stdout()).contains("NOISE with a count of 1", "fails() FAILED");
      assertThat(stops.get()).hasSize(2).doesNotHaveDuplicates();
      assertThat(user.run().exploration().uncontrolled()).isZero();
    } finally {
      socket.stopListening(arguments);
    }
  }

  /** Returns the names of the threads that have stopped at the increment. */
  private static List<String> debug(VirtualMachine vm) throws Exception {
    ClassPrepareRequest prepared = vm.eventRequestManager().createClassPrepareRequest();
    prepared.addClassFilter(TEST);
    prepared.enable();
    List<String> threads = new ArrayList<>();
    while (true) {
      EventSet events = vm.eventQueue().remove();
      for (Event event : events) {
        if (event instanceof VMDisconnectEvent) {
          return threads;
        } else if (event instanceof BreakpointEvent stop) {
          threads.add(stop.thread().name());
        } else if (event instanceof ClassPrepareEvent loaded) {
          for (Method method : loaded.referenceType().methods()) {
            if (method.name().startsWith("lambda$fails$")) {
              vm.eventRequestManager()
                  .createBreakpointRequest(method.allLineLocations().get(0))
                  .enable();
            }
          }
        }
      }
      events.resume();
    }
  }
}
