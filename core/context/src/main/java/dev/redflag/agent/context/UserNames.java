package dev.redflag.agent.context;

import dev.redflag.analysis.finding.AccessContext;
import dev.redflag.analysis.finding.Evidence;
import dev.redflag.analysis.finding.Finding;
import dev.redflag.analysis.finding.FindingAccess;
import dev.redflag.analysis.finding.FindingContext;
import dev.redflag.analysis.finding.FindingContext.SharedObject;
import dev.redflag.analysis.finding.Frames;
import dev.redflag.analysis.finding.GeneratedNames;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Removes the frames and fields of generated code from a finding, and gives generated classes the
 * names of the user's. The id and the sites stay, because commands find the code by them.
 */
record UserNames(ProgramClasses classes) {
  Finding apply(Finding f) {
    return new Finding(
        f.id(),
        text(f.variable()),
        f.kind(),
        f.index(),
        f.confidence(),
        f.level(),
        f.accuracy(),
        f.raceClass(),
        f.reason(),
        f.rank(),
        f.count(),
        f.suppression(),
        f.caught(),
        access(f.current()),
        access(f.earlier()),
        context(f.context()));
  }

  private FindingAccess access(FindingAccess a) {
    AccessContext known = a.context();
    return new FindingAccess(
        a.write(),
        a.thread(),
        a.locks().stream().map(this::text).toList(),
        a.locksKnown(),
        stack(a.stack()),
        a.wholeStack(),
        stack(a.startedAt()),
        textOrNull(a.operation()),
        textOrNull(a.synchronization()),
        a.site(),
        textOrNull(a.value()),
        textOrNull(a.replaced()),
        new AccessContext(
            known.projectFrame(), known.test(), stack(known.submittedAt()), known.startedByTest()));
  }

  private FindingContext context(FindingContext c) {
    SharedObject object = c.object();
    Evidence evidence = c.evidence();
    List<String> path = c.sharedThrough().stream().filter(field -> !isGenerated(field)).toList();
    String narrowest = c.sharedField();
    if (narrowest != null && isGenerated(narrowest)) {
      narrowest = path.isEmpty() ? null : path.get(path.size() - 1);
    }
    return new FindingContext(
        c.origin(),
        c.jar(),
        c.module(),
        c.tests(),
        object == null
            ? null
            : new SharedObject(text(object.type()), text(object.place()), object.held()),
        textOrNull(c.doubt()),
        evidence == null ? null : evidence(evidence),
        c.inTestCode(),
        textOrNull(c.fix()),
        path,
        narrowest,
        c.owner(),
        c.printedAs());
  }

  private Evidence evidence(Evidence e) {
    return new Evidence(
        e.witness().stream().map(this::text).toList(),
        e.steps().stream()
            .map(s -> new Evidence.Step(s.role(), s.thread(), text(s.subject()), stack(s.stack())))
            .toList(),
        textOrNull(e.fix()),
        e.note(),
        e.harm(),
        e.status());
  }

  /** If only a generated frame is known, its class still says where the access was. */
  private List<String> stack(List<String> frames) {
    List<String> written = new ArrayList<>(frames);
    written.removeIf(frame -> mayBeGenerated(frame) && isGenerated(Frames.method(frame)));
    if (!written.isEmpty() || frames.isEmpty()) {
      return List.copyOf(written);
    }
    String type = classes.userClass(Frames.className(frames.get(0)));
    return List.of(type + ".<generated>(Unknown Source)");
  }

  private boolean isGenerated(String member) {
    int dot = member.lastIndexOf('.');
    return dot > 0
        && mayBeGenerated(member)
        && classes.isGenerated(member.substring(0, dot), member.substring(dot + 1));
  }

  private String text(String text) {
    return mayBeGenerated(text) ? GeneratedNames.inText(text, classes::userClass) : text;
  }

  private static boolean mayBeGenerated(String text) {
    return text.indexOf('$') >= 0 || text.indexOf('_') >= 0;
  }

  private @Nullable String textOrNull(@Nullable String text) {
    return text == null ? null : text(text);
  }
}
