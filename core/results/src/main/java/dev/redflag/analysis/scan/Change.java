package dev.redflag.analysis.scan;

import dev.redflag.analysis.finding.Candidate;
import dev.redflag.analysis.finding.Failure;
import dev.redflag.analysis.finding.Finding;
import dev.redflag.analysis.finding.FindingContext;
import dev.redflag.analysis.finding.Frames;
import dev.redflag.analysis.finding.Result;
import dev.redflag.analysis.finding.RowRace;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The code that has changed since a revision. Members are named as in {@code com.acme.Cart.add}.
 *
 * @param methods by changed method, all its lines, which distinguish it from its overloads
 * @param fields the fields whose declaration or initial value has changed
 * @param users the methods that use such a field, or that call a changed abstract method
 * @param used the fields that changed methods access, and the bare names of the methods they call
 * @param unguarded the classes from which synchronization was removed
 */
public record Change(
    Map<String, Set<Integer>> methods,
    Set<String> fields,
    Set<String> users,
    Set<String> used,
    Set<String> unguarded) {
  public static final Change NONE = new Change(Map.of(), Set.of(), Set.of(), Set.of(), Set.of());

  private static final Pattern LINE = Pattern.compile(":(\\d{1,9})\\)$");

  public Change {
    methods = Map.copyOf(methods);
    fields = Set.copyOf(fields);
    users = Set.copyOf(users);
    used = Set.copyOf(used);
    unguarded = Set.copyOf(unguarded);
  }

  public Change plus(Change other) {
    Map<String, Set<Integer>> all = new HashMap<>(methods);
    all.putAll(other.methods);
    return new Change(
        all,
        union(fields, other.fields),
        union(users, other.users),
        union(used, other.used),
        union(unguarded, other.unguarded));
  }

  private static Set<String> union(Set<String> one, Set<String> other) {
    Set<String> all = new TreeSet<>(one);
    all.addAll(other);
    return all;
  }

  /** Returns the methods through which a test reaches this change. */
  public Set<String> reach() {
    return union(methods.keySet(), users);
  }

  /** Returns true if a stack frame lies in a changed method. */
  public boolean contains(String frame) {
    Set<Integer> lines = methods.get(Frames.method(frame));
    Matcher line = LINE.matcher(frame);
    return lines != null
        && (lines.isEmpty() || !line.find() || lines.contains(Integer.valueOf(line.group(1))));
  }

  /** Returns true if a result's variable or statements have changed, or a method on its stacks. */
  public boolean covers(Result result) {
    return result.lanes().stream().flatMap(lane -> lane.stack().stream()).anyMatch(this::contains)
        || result.match(
            this::coversFinding, this::coversFailure, this::coversRows, this::coversCandidate);
  }

  /** A candidate shows only two of the accesses to its variable. */
  private boolean coversCandidate(Candidate candidate) {
    return used.contains(candidate.variable())
        || fields.contains(candidate.variable())
        || !Collections.disjoint(fields, candidate.sharedThrough());
  }

  private boolean coversFinding(Finding finding) {
    return variablesOf(finding).anyMatch(fields::contains)
        || finding.accesses().stream()
            .flatMap(access -> Stream.concat(access.stack().stream(), access.startedAt().stream()))
            .anyMatch(this::contains);
  }

  private boolean coversFailure(Failure failure) {
    return failure.details().stream()
            .map(line -> line.strip().replaceFirst("^at ", ""))
            .anyMatch(this::contains)
        || failure.steps().stream()
            .anyMatch(step -> users.contains(Frames.method(step.location())));
  }

  private static Stream<String> variablesOf(Finding finding) {
    FindingContext context = finding.context();
    FindingContext.Owner owner = context.owner();
    return Stream.of(
            Stream.of(finding.variable()),
            context.sharedThrough().stream(),
            Stream.ofNullable(context.holder()),
            Stream.ofNullable(context.sharedField()),
            Stream.ofNullable(owner == null ? null : owner.holder()))
        .flatMap(names -> names);
  }

  /** A statement has only one frame, so a changed method may lie between it and the entry. */
  private boolean coversRows(RowRace race) {
    List<String> issuers =
        race.steps().stream()
            .filter(step -> !step.sql().equals("commit"))
            .map(step -> Frames.method(step.location()))
            .toList();
    return reach().contains(race.method())
        || !Collections.disjoint(users, issuers)
        || (!issuers.isEmpty()
            && issuers.stream()
                .allMatch(method -> used.contains(method.substring(method.lastIndexOf('.') + 1))));
  }
}
