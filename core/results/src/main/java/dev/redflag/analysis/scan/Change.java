package dev.redflag.analysis.scan;

import dev.redflag.analysis.finding.Finding;
import dev.redflag.analysis.finding.FindingContext;
import dev.redflag.analysis.finding.Frames;
import dev.redflag.analysis.finding.Result;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * How compiled code differs from that of the base revision. Members are named as in {@code
 * com.acme.Cart.add}.
 *
 * @param methods by changed method, all its lines, which distinguish it from its overloads
 * @param fields the fields whose declaration or initial value has changed
 * @param users the methods that use such a field, or that call a changed method without a body
 * @param classes the changed classes that have state, each with whether the base has it too
 * @param lostGuards the protection that the base has, and the changed code lacks
 * @param holders the classes whose fields lead to a class that has lost such protection
 */
public record Change(
    Map<String, Set<Integer>> methods,
    Set<String> fields,
    Set<String> users,
    Map<String, Boolean> classes,
    List<LostGuard> lostGuards,
    Set<String> holders) {
  public static final Change NONE =
      new Change(Map.of(), Set.of(), Set.of(), Map.of(), List.of(), Set.of());

  private static final Pattern LINE = Pattern.compile(":(\\d{1,9})\\)$");

  /**
   * Something that kept threads apart in the base.
   *
   * @param owner its class
   * @param members the method that had it, if any, and the fields that it protected
   * @param loss what the change does, as a clause without its subject
   * @param fix how to restore it, as a clause
   */
  public record LostGuard(String owner, Set<String> members, String loss, String fix) {}

  public Change {
    methods = Map.copyOf(methods);
    fields = Set.copyOf(fields);
    users = Set.copyOf(users);
    classes = Map.copyOf(classes);
    lostGuards = List.copyOf(lostGuards);
    holders = Set.copyOf(holders);
  }

  public Change plus(Change other) {
    return new Change(
        union(methods, other.methods),
        union(fields, other.fields),
        union(users, other.users),
        union(classes, other.classes),
        Stream.concat(lostGuards.stream(), other.lostGuards.stream()).distinct().toList(),
        union(holders, other.holders));
  }

  private static <V> Map<String, V> union(Map<String, V> one, Map<String, V> other) {
    Map<String, V> all = new HashMap<>(one);
    all.putAll(other);
    return all;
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

  /** Returns the classes that have lost a guard. */
  public Set<String> unguarded() {
    return lostGuards.stream().map(LostGuard::owner).collect(Collectors.toCollection(TreeSet::new));
  }

  /** Returns true if a stack frame lies in a changed method. */
  public boolean contains(String frame) {
    Set<Integer> lines = methods.get(Frames.method(frame));
    Matcher line = LINE.matcher(frame);
    return lines != null
        && (lines.isEmpty() || !line.find() || lines.contains(Integer.valueOf(line.group(1))));
  }

  /** Returns true if a result's variable has changed, or a method on its stacks. */
  public boolean touches(Result result) {
    return framesOf(result).anyMatch(this::contains) || fieldsOf(result).anyMatch(fields::contains);
  }

  /** Returns true if a result's own variable has changed, or the method of one of its accesses. */
  public boolean holds(Finding finding) {
    return fields.contains(finding.variable())
        || finding.lanes().stream().anyMatch(lane -> contains(lane.location()));
  }

  /** Returns the lost guard of a result's variable, or else of a method on its stacks. */
  public Optional<LostGuard> lostGuardOf(Result result) {
    List<String> names =
        Stream.concat(fieldsOf(result), framesOf(result).map(Frames::method)).distinct().toList();
    return lostGuards.stream()
        .filter(guard -> names.stream().anyMatch(guard.members::contains))
        .max(
            Comparator.comparingLong(
                guard -> names.stream().filter(guard.members::contains).count()));
  }

  private static Stream<String> framesOf(Result result) {
    return result.lanes().stream().flatMap(lane -> lane.stack().stream());
  }

  private static Stream<String> fieldsOf(Result result) {
    return result.match(
        Change::fieldsOfFinding,
        failure -> Stream.empty(),
        rows -> Stream.empty(),
        candidate ->
            Stream.concat(Stream.of(candidate.variable()), candidate.sharedThrough().stream()));
  }

  private static Stream<String> fieldsOfFinding(Finding finding) {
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
}
