package dev.redflag.agent.context;

import dev.redflag.analysis.finding.FindingContext.SharedObject;
import dev.redflag.analysis.finding.Findings;
import dev.redflag.analysis.finding.NormalizedNames;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Assigns the races inside a JDK library to the objects that the program shares.
 *
 * <p>A race shows an internal object, and not the parser or model to which it belongs. Races are
 * therefore taken to be on one object if the program reaches them through the same call, the same
 * field or the same method. Not safe for use by several threads.
 */
final class MisusedObjects {
  /** An object that has a finding. */
  static final class Misused {
    final SharedObject name;
    private final String module;
    private final Set<String> calls = new HashSet<>();
    private final Set<String> methods = new HashSet<>();
    private @Nullable String holder;

    private Misused(SharedObject name, String module) {
      this.name = name;
      this.module = module;
    }
  }

  /**
   * What one race shows about its object.
   *
   * @param holder the field from which the program takes the object
   * @param callers the frames that call the JDK; empty if both stacks lack one
   * @param outerFrames all frames of both stacks, which include the calls that led to a callback
   */
  record Evidence(
      String module,
      String type,
      @Nullable String holder,
      List<StackTraceElement> callers,
      List<StackTraceElement> outerFrames) {}

  private final List<Misused> objects = new ArrayList<>();

  /** Returns the known object that a race is on, and remembers what the race adds about it. */
  @Nullable Misused find(Evidence race) {
    for (Misused object : objects) {
      if (matches(object, race)) {
        remember(object, race);
        return object;
      }
    }
    return null;
  }

  /** Adds the object of a race that {@link #find} does not know. */
  Misused add(Evidence race) {
    String holder = race.holder();
    String method =
        race.callers().stream()
            .map(MisusedObjects::method)
            .sorted()
            .findFirst()
            .orElse(race.module());
    Misused object =
        new Misused(
            new SharedObject(race.type(), holder == null ? method : holder, holder != null),
            race.module());
    remember(object, race);
    objects.add(object);
    return object;
  }

  private static boolean matches(Misused object, Evidence race) {
    if (!object.module.equals(race.module())) {
      return false;
    }
    if (race.outerFrames().stream().map(Findings::frame).anyMatch(object.calls::contains)) {
      return true;
    }
    if (race.holder() != null && object.holder != null) {
      return object.holder.equals(race.holder());
    }
    if (race.callers().isEmpty() || object.calls.isEmpty()) {
      return true;
    }
    // A shared parser or transformer also shares the document that it builds.
    boolean sameKind =
        object.name.type().equals(race.type()) || race.type().equals(JdkClasses.DOCUMENT);
    return sameKind
        && race.callers().stream().map(MisusedObjects::method).anyMatch(object.methods::contains);
  }

  private static void remember(Misused object, Evidence race) {
    if (object.holder == null) {
      object.holder = race.holder();
    }
    for (StackTraceElement caller : race.callers()) {
      object.calls.add(Findings.frame(caller));
      object.methods.add(method(caller));
    }
  }

  static String method(StackTraceElement frame) {
    return (NormalizedNames.className(frame.getClassName())
            + "."
            + NormalizedNames.method(frame.getMethodName()))
        .replace(".lambda$", ".");
  }
}
