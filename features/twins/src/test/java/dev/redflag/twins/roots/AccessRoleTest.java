package dev.redflag.twins.roots;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.instrument.roles.MethodRole;
import dev.redflag.instrument.roles.MethodRole.Guard;
import dev.redflag.instrument.roles.MethodRole.Purpose;
import dev.redflag.twins.roots.AccessOrigin.Caller;
import dev.redflag.twins.roots.DecisionTable.Fact;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A stack lists its frames from the outermost, and a method's name says what its role is. */
class AccessRoleTest {
  private static MainCode.Entry entryAt(StackTraceElement frame) {
    String name = frame.getMethodName();
    Purpose purpose =
        switch (name) {
          case "start" -> Purpose.MAYBE_LIFECYCLE;
          case "postConstruct" -> Purpose.LIFECYCLE;
          case "sweep", "report" -> Purpose.SERIAL;
          default -> Purpose.OPERATION;
        };
    Guard guard =
        switch (name) {
          case "write" -> Guard.WRITE;
          case "read" -> Guard.READ;
          case "guarded" -> Guard.CALLER;
          default -> Guard.NONE;
        };
    return new MainCode.Entry(
        new MethodRole(purpose, guard, Set.of(), 0), true, false, name.equals("forInitializer"));
  }

  private static AccessRole roleOf(String stack) {
    List<StackTraceElement> frames =
        Stream.of(stack.split(" ", -1))
            .map(frame -> new StackTraceElement(frame.substring(0, 1), frame.substring(2), null, 1))
            .toList();
    return AccessRole.of(
        new AccessOrigin(Caller.TEST, frames.get(0), frames), AccessRoleTest::entryAt, null);
  }

  @ParameterizedTest
  @CsvSource({
    "A.serve, A.serve, FINDING",
    "A.start, A.start, SUSPECTED",
    "A.postConstruct, A.serve, DROPPED",
    "A.sweep, A.sweep, DROPPED",
    "A.sweep, A.report, SUSPECTED",
    "A.sweep, A.serve, FINDING",
    "A.guarded, A.guarded, SUSPECTED",
    "A.serve A.guarded, A.serve A.guarded, FINDING",
    "A.forInitializer, A.serve, SUSPECTED",
    "A.write, A.write, DROPPED",
    "B.serve A.read, B.serve A.write, DROPPED",
    "A.read, A.read, FINDING",
    "A.read A.write, A.read A.write, FINDING",
    "A.write, B.write, FINDING",
    "A.write, A.serve, FINDING"
  })
  void theRolesDecideAboutALostUpdate(String one, String other, Ruling.Outcome expected) {
    Set<Fact> facts = roleOf(one).against(roleOf(other));
    facts.add(Fact.WORKING_STATE);

    assertThat(DecisionTable.decide(facts).outcome).isEqualTo(expected);
  }
}
