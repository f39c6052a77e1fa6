package dev.redflag.twins.roots;

import dev.redflag.instrument.roles.MethodRole.Purpose;
import dev.redflag.runtime.race.RaceRecord;
import dev.redflag.runtime.race.RaceRecord.AccessRecord;
import dev.redflag.runtime.race.RaceRecord.LocationKind;
import dev.redflag.runtime.race.SharedPath;
import dev.redflag.runtime.site.AccessShape;
import dev.redflag.runtime.thread.Prefixes;
import dev.redflag.twins.roots.AccessOrigin.Caller;
import dev.redflag.twins.roots.DecisionTable.Fact;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Establishes the facts about the races of one test, for the {@link DecisionTable}. */
final class RaceFacts {
  /** Nearly every use of these changes them. */
  private static final Prefixes WORKING_STATE =
      Prefixes.of(
          "java.text.",
          "java.security.",
          "javax.crypto.",
          "javax.xml.",
          "java.util.regex.",
          "java.util.zip.",
          "java.util.Calendar",
          "java.util.GregorianCalendar",
          "java.util.Formatter",
          "java.nio.charset.");

  private final MainCode code;

  /** Both twins run the same code, so one stack trace of a site can stand for a missing one. */
  private final Map<StackTraceElement, AccessOrigin> origins = new HashMap<>();

  /** The fields that the test has changed directly, or through a plain setter. */
  private final Set<String> settings = new HashSet<>();

  /** The fields that both twins have filled with start-up code. */
  private final Set<String> restarted = new HashSet<>();

  RaceFacts(MainCode code, List<LocatedRace> races) {
    this.code = code;
    for (LocatedRace race : races) {
      StackTraceElement[] stack = race.record().current().stack();
      if (stack.length > 1) {
        origins.computeIfAbsent(stack[0], site -> AccessOrigin.of(stack, code.roles));
      }
    }
    races.forEach(this::noteConfiguration);
  }

  private void noteConfiguration(LocatedRace race) {
    for (AccessRecord access : race.accesses()) {
      if (access.write() && race.path() != null) {
        AccessOrigin origin = originOf(access);
        Purpose purpose = roleOf(origin, race).purpose();
        if (purpose == Purpose.SETTER || !origin.mayPassMain() || isInjected(race)) {
          settings.add(race.record().variable());
        } else if (purpose != Purpose.OPERATION) {
          restarted.add(race.path().narrowest());
        }
      }
    }
  }

  Set<Fact> of(LocatedRace race) {
    Set<Fact> facts = EnumSet.noneOf(Fact.class);
    AccessOrigin one = originOf(race.record().current());
    AccessOrigin other = originOf(race.record().earlier());
    SharedPath path = race.path();
    add(facts, Fact.ONE_TWIN, race.parties() == Parties.ONE_TWIN);
    add(
        facts,
        Fact.BACKGROUND_THREAD,
        race.parties() == Parties.TWIN_AND_THIRD
            && (one.caller() == Caller.OWN_THREAD || other.caller() == Caller.OWN_THREAD));
    if (path == null) {
      facts.add(Fact.NO_ROOT);
      return facts;
    }
    facts.addAll(roleOf(one, race).against(roleOf(other, race)));
    add(facts, Fact.ACCESS_BY_TEST, !one.mayPassMain() || !other.mayPassMain() || isInjected(race));
    add(facts, Fact.UNKNOWN_CALLER, hasUnknownCaller(race));
    add(
        facts,
        Fact.PART_CALLED_BY_TEST,
        !path.isStatic() && (callsPart(one, race) || callsPart(other, race)));
    add(facts, Fact.BEHIND_SETTING, passes(race, path, settings));
    add(facts, Fact.SUPPLIED_BY_TEST, race.step() != null && race.step().isSupplied());
    add(facts, Fact.MAYBE_START_UP, passes(race, path, restarted) && mayFollowFromRestart(race));
    add(facts, Fact.WORKING_STATE, isWorkingState(race));
    add(facts, Fact.WAS_GUARDED, code.roles.wasGuarded(path.narrowest()));
    return facts;
  }

  /** Returns true if main code races with a library that the other twin may have called itself. */
  private boolean hasUnknownCaller(LocatedRace race) {
    AccessRecord current = race.record().current();
    Caller caller = originOf(current).caller();
    AccessOrigin earlier = originOf(race.record().earlier());
    return earlier.caller() == Caller.UNKNOWN
        && earlier.entry() == null
        && race.parties() == Parties.BOTH_TWINS
        && (caller == Caller.TEST || caller == Caller.TEST_THROUGH_LIBRARY)
        && current.site() != null
        && code.roles.isMain(current.site().className());
  }

  /** A library assigns a field of main code by reflection, which is how tests change a setting. */
  private boolean isInjected(LocatedRace race) {
    RaceRecord record = race.record();
    return hasUnknownCaller(race)
        && record.earlier().write()
        && (record.kind() == LocationKind.FIELD || record.kind() == LocationKind.STATIC)
        && LocatedRace.isOfMain(record.variable(), code.roles);
  }

  private static void add(Set<Fact> facts, Fact fact, boolean holds) {
    if (holds) {
      facts.add(fact);
    }
  }

  private AccessOrigin originOf(AccessRecord access) {
    StackTraceElement[] stack = access.stack();
    AccessOrigin known = stack.length == 1 ? origins.get(stack[0]) : null;
    return known == null ? AccessOrigin.of(stack, code.roles) : known;
  }

  private AccessRole roleOf(AccessOrigin origin, LocatedRace race) {
    RootSearch.Step step = race.step();
    return AccessRole.of(origin, code::entryAt, step == null ? null : step::includes);
  }

  private static boolean callsPart(AccessOrigin origin, LocatedRace race) {
    return origin.caller() == Caller.TEST
        && origin.entry() != null
        && race.step() != null
        && race.step().passes(origin.entry().getClassName());
  }

  private static boolean passes(LocatedRace race, SharedPath path, Set<String> fields) {
    return path.fields().stream()
        .anyMatch(field -> fields.contains(field) && !field.equals(race.record().variable()));
  }

  /** Start-up code that runs twice can publish an object unsafely, or replace its lock. */
  private static boolean mayFollowFromRestart(LocatedRace race) {
    return race.accesses().stream()
            .anyMatch(access -> access.site() != null && access.site().method().equals("<init>"))
        || race.accesses().stream()
            .allMatch(access -> access.locks() != null && access.locks().length > 0);
  }

  private static boolean isWorkingState(LocatedRace race) {
    return WORKING_STATE.match(race.record().variable())
        || race.accesses().stream()
            .anyMatch(
                access ->
                    access.site() != null
                        && AccessShape.has(access.site().shape(), AccessShape.ADDS));
  }
}
