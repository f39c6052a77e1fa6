package dev.redflag.cli.confirm;

import dev.redflag.analysis.finding.Evidence;
import dev.redflag.analysis.finding.Evidence.Step;
import dev.redflag.analysis.finding.Finding;
import dev.redflag.analysis.finding.FindingAccess;
import dev.redflag.analysis.finding.Frames;
import dev.redflag.instrument.config.SteeringPoint;
import dev.redflag.instrument.config.SteeringPoint.Action;
import dev.redflag.predict.SteeringPlan;
import dev.redflag.runtime.race.EvidenceRecord.Role;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Derives from a finding where its threads must be held back. */
@NullMarked
final class SteeringPlans {
  private static final Pattern LINE = Pattern.compile(".*:(\\d{1,9})\\)");
  private static final int MAX_PARTIES = 31;

  private SteeringPlans() {}

  /** Returns one plan per order to try, or none if the finding does not name its source lines. */
  static List<SteeringPlan> of(Finding finding, int waitMillis) {
    Evidence evidence = Evidence.of(finding);
    List<@Nullable SteeringPoint> wanted = new ArrayList<>();
    switch (finding.kind()) {
      case DEADLOCK ->
          evidence
              .steps(Role.HOLDS)
              .forEach(step -> wanted.add(point(step.stack(), Action.LOCK, "")));
      case ATOMICITY -> {
        for (Step step :
            Stream.concat(evidence.steps(Role.OTHER).stream(), evidence.steps(Role.ACT).stream())
                .toList()) {
          wanted.add(point(step.stack(), Action.CALL, step.subject()));
        }
      }
      case FIELD, STATIC, ARRAY, OBJECT ->
          finding.accesses().forEach(access -> wanted.add(point(finding, access)));
    }
    List<SteeringPoint> points = wanted.stream().filter(Objects::nonNull).toList();
    if (points.size() < Math.max(2, wanted.size()) || points.size() > MAX_PARTIES) {
      return List.of();
    }
    boolean comparesKeys = finding.kind() != Finding.Kind.OBJECT;
    return IntStream.range(0, finding.kind() == Finding.Kind.DEADLOCK ? 1 : 2)
        .mapToObj(first -> new SteeringPlan(points, first, comparesKeys, waitMillis, true))
        .toList();
  }

  private static @Nullable SteeringPoint point(Finding finding, FindingAccess access) {
    if (access.operation() != null) {
      return point(access.stack(), Action.CALL, simpleName(access.operation()));
    }
    String field = finding.kind() == Finding.Kind.ARRAY ? "" : simpleName(finding.variable());
    return point(access.stack(), access.write() ? Action.WRITE : Action.READ, field);
  }

  private static @Nullable SteeringPoint point(List<String> stack, Action action, String member) {
    Matcher line = LINE.matcher(stack.isEmpty() ? "" : stack.get(0));
    if (!line.matches() || Frames.isJdk(stack.get(0))) {
      return null;
    }
    String frame = stack.get(0);
    return new SteeringPoint(
        Frames.className(frame),
        simpleName(Frames.method(frame)),
        Integer.parseInt(line.group(1)),
        action,
        member);
  }

  private static String simpleName(String qualified) {
    return qualified.substring(qualified.lastIndexOf('.') + 1);
  }
}
