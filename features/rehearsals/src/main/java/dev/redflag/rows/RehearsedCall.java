package dev.redflag.rows;

import dev.redflag.agent.context.CallStack;
import dev.redflag.agent.context.EntryMethod;
import dev.redflag.agent.lifecycle.Debugger;
import dev.redflag.analysis.finding.RowPattern;
import dev.redflag.analysis.finding.RowRace;
import dev.redflag.repeat.record.Effect;
import dev.redflag.rows.call.ProgramState;
import dev.redflag.rows.call.ServiceCall;
import dev.redflag.rows.jdbc.CallOutcome;
import dev.redflag.rows.jdbc.Execution;
import dev.redflag.rows.jdbc.JdbcGate;
import dev.redflag.rows.jdbc.Loan;
import dev.redflag.rows.jdbc.Race;
import dev.redflag.rows.jdbc.Rehearsal;
import dev.redflag.rows.jdbc.TestTransaction;
import dev.redflag.rows.memory.RehearsedMemory;
import dev.redflag.runtime.thread.TestCase;
import dev.redflag.twins.roots.Roots;
import dev.redflag.twins.round.Rounds;
import dev.redflag.twins.shared.CodeRoles;
import dev.redflag.twins.shared.Hidden;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** One rehearsal of one call: what its executions need to know, and the races that it reports. */
final class RehearsedCall implements Execution.Subject {
  private static final String GENERATED_SCHEMA =
      "The test's schema was generated from the entities. If production has a constraint that it lacks, declare it in the entity too.";
  private static final String RELEASED_EARLY =
      "The method's lock does not help, because it is released before the transaction commits.";

  /** What all rehearsals of a JVM use. */
  record Setting(
      Rounds rounds,
      RehearsedThreads threads,
      JdbcGate gate,
      SchemaScripts scripts,
      Collection<String> threadLocalOwners,
      boolean showsValues) {}

  private final Setting setting;
  private final ServiceCall call;
  private final TestCase test;
  private final RehearsedThreads.Group group;
  private final RehearsedMemory memory;
  private final boolean hasTimeLimits = !Debugger.isPresent();
  private boolean renewsKeys;

  RehearsedCall(Setting setting, ServiceCall call, TestCase test) {
    this.setting = setting;
    this.call = call;
    this.test = test;
    this.memory = new RehearsedMemory(setting.rounds.roles());
    this.group =
        new RehearsedThreads.Group(
            setting.rounds.holdRaces(() -> new Roots(call.sharedInstances(), List.of(), List.of())),
            call.isInSetUp());
  }

  /**
   * The end of a rehearsal.
   *
   * @param reason why it is not complete, as a clause; empty if it is
   * @param changedHolders the objects and classes of the project whose fields it has changed
   * @param usedKeys the tables whose next keys it has used up
   * @param dependsOnCache whether a later execution has used what an earlier one kept in memory
   * @param hasStaleCache whether the eviction of what it has cached has failed
   * @param damage what shows that it may not have been undone, as a clause
   */
  record Result(
      Rehearsal.Extent extent,
      List<RowRace> races,
      String reason,
      List<Object> changedHolders,
      List<String> usedKeys,
      boolean dependsOnCache,
      boolean hasStaleCache,
      @Nullable String damage) {
    /** Returns this result without its races if an effect was refused, which changes the call. */
    Result after(@Nullable Effect refused) {
      return refused == null
          ? this
          : new Result(
              Rehearsal.Extent.STOPPED,
              List.of(),
              refused.clause(),
              changedHolders,
              usedKeys,
              dependsOnCache,
              hasStaleCache,
              damage);
    }
  }

  /** Rehearses the call, and reports the data races between its threads. The hooks are on. */
  Result run() {
    try {
      call.prepare();
    } catch (RuntimeException | LinkageError e) {
      String reason = "its preparation " + CallOutcome.of(e).text();
      return new Result(
          Rehearsal.Extent.THREW, List.of(), reason, List.of(), List.of(), false, false, null);
    }
    Optional<ProgramState> before = Hidden.get(() -> Optional.of(call.state()), Optional.empty());
    Hidden.run(() -> memory.addRoot(call.target()));
    Loan loan = setting.gate.begin(Hidden.get(call::relation, TestTransaction.SEPARATE));
    memory.begin(loan::stop);
    Rehearsal.Result result;
    try {
      result = setting.threads.aside(test, () -> Rehearsal.run(loan, this));
    } finally {
      memory.end();
      setting.gate.end(loan);
      Hidden.run(() -> group.races.judge(test));
    }
    if (loan.dependsOnCache()) {
      Hidden.run(memory::undoStores);
    } else if (result.extent() == Rehearsal.Extent.WITHOUT_CHECK && result.inserted().isEmpty()) {
      Hidden.run(memory::undoNumbers); // An update without a query may write a cached number.
    }
    Hidden.run(memory::undoCounters);
    String stopReason = loan.stopReason();
    boolean usesSequences = setting.gate.hasUsedSequence();
    return new Result(
        stopReason == null ? result.extent() : Rehearsal.Extent.STOPPED,
        stopReason == null ? result.races().stream().map(this::describe).toList() : List.of(),
        stopReason == null ? result.reason() : stopReason,
        Hidden.get(() -> before.map(ProgramState::changedHolders).orElse(List.of()), List.of()),
        result.inserted().entrySet().stream()
            .filter(table -> table.getValue() || usesSequences)
            .map(Map.Entry::getKey)
            .toList(),
        loan.dependsOnCache(),
        loan.hasStaleCache(),
        loan.damage());
  }

  private RowRace describe(Race race) {
    List<String> notes = new ArrayList<>();

    if (race.isBeforeCommit() || call.isSynchronizedInTransaction()) {
      notes.add(RELEASED_EARLY);
    }
    boolean constraintHelps =
        race.pattern() == RowPattern.EXTRA_ROW || race.pattern() == RowPattern.DUPLICATE_VALUE;
    String script = "";
    if (constraintHelps
        && race.cause().fix().contains("unique")
        && setting.gate.hasGeneratedSchema()) {
      notes.add(GENERATED_SCHEMA);
      script = Hidden.get(() -> scriptWithKey(race), "");
    }
    String doubt =
        group.mockedLock == null
            ? call.doubt()
            : "the test mocks " + group.mockedLock + ", which may take a lock in production";
    if (doubt == null && !script.isEmpty()) {
      doubt = script + " declares a unique key that the test's generated schema may lack";
    }
    return new RowRace(
        call.name(),
        race.table(),
        race.pattern(),
        test.name(),
        race.difference(),
        race.steps(),
        notes,
        race.cause(),
        race.doubt() == null ? doubt : race.doubt(),
        null);
  }

  private String scriptWithKey(Race race) {
    return Objects.toString(setting.scripts.withKeyAgainst(race.table(), race.newRows()), "");
  }

  @Override
  public Supplier<CallOutcome> newCall() {
    Supplier<CallOutcome> failed = () -> new CallOutcome(false, "cannot be repeated");
    return Hidden.get(
        () ->
            setting.threads.enlist(
                group,
                memory.changes(),
                test,
                call.repetition(setting.threadLocalOwners, renewsKeys)),
        failed);
  }

  @Override
  public List<String> randomKeys() {
    return Hidden.get(call::randomKeys, List.of());
  }

  @Override
  public void setRenewsKeys(boolean renews) {
    renewsKeys = renews;
  }

  @Override
  public @Nullable Supplier<CallOutcome> undoMemory() {
    Runnable eviction = memory.undoExecution();
    if (eviction == null) {
      return null;
    }
    Supplier<CallOutcome> call =
        () -> {
          try {
            eviction.run();
            return new CallOutcome(true, "");
          } catch (RuntimeException | LinkageError e) {
            return CallOutcome.of(e);
          }
        };
    // The tasks that a listener starts are refused, and what it changes in memory is dropped.
    return Hidden.call(() -> setting.threads.enlist(group, memory.changesOfEviction(), test, call));
  }

  /** A write at the commit of the method's own transaction has no frame of main code. */
  @Override
  public String location() {
    CodeRoles roles = setting.rounds.roles();
    return CallStack.walk(
            frames ->
                frames
                    .filter(EntryMethod.outsideAdvice(frame -> roles.isMain(frame.getClassName())))
                    .filter(
                        frame ->
                            roles.isWrittenMain(frame.getClassName()) && frame.getLineNumber() > 0)
                    .findFirst())
        .map(
            frame ->
                new StackTraceElement(
                        frame.getClassName(),
                        frame.getMethodName(),
                        frame.getFileName(),
                        frame.getLineNumber())
                    .toString())
        .orElse(call.frame());
  }

  @Override
  public boolean showsValues() {
    return setting.showsValues;
  }

  @Override
  public boolean hasTimeLimits() {
    return hasTimeLimits;
  }
}
