package dev.redflag.runtime.jdk.sync;

import dev.redflag.runtime.sync.EdgeKind;

/** Puts a rule together from the actions that a row names. */
public final class RuleBuilder {
  private final String owner;
  private final String method;
  private boolean mute;
  private boolean handOver;
  private boolean endsThread;
  private boolean outsideOnly;
  private boolean entry;
  private Step before;
  private Step after;
  private Step thrown;

  /**
   * Begins a rule.
   *
   * @param className binary name of the class
   * @param method the method, for messages
   */
  public RuleBuilder(String className, String method) {
    int dollar = className.indexOf('$');
    this.owner = (dollar < 0 ? className : className.substring(0, dollar)).intern();
    this.method = className + "." + method;
  }

  /** Adds the steps of an action, given one path for each of its objects. */
  public void add(Action action, Path[] paths) {
    Verb verb = action.verb();
    EdgeKind kind = action.kind();
    Condition condition = action.condition();
    boolean shared = kind == EdgeKind.SHARED_LOCK;
    String[] exceptions = action.exceptions().toArray(new String[0]);
    switch (verb) {
      case MUTE -> mute = true;
      case HANDOVER -> handOver = true;
      case OUTSIDE -> outsideOnly = true;
      case ACQUIRE -> acquire(paths[0], kind, condition, action.unless(), exceptions);
      case ACQUIRE_FIRST -> before(new EdgeSteps.Acquire(paths[0], kind));
      case SUBMIT -> before(new TaskSteps.Submit(paths[0]));
      case EXECUTE -> execute(paths[0]);
      case SERVE -> before(new TaskSteps.Begin(paths[0]));
      case PHASE_ARRIVE -> before(new PhaserSteps.Arrive(paths[0]));
      case PHASE_MEET -> phaseMeet(paths[0]);
      case PHASE_PASS -> phasePass(paths[0], condition);
      case PHASE_ADVANCE -> before(new PhaserSteps.Advance(false));
      case PHASE_ADVANCED -> before(new PhaserSteps.Advance(true));
      case STAMP -> atEnd(new StampSteps.Take(paths[0], shared), condition);
      case UNSTAMP -> unstamp(paths[0], shared, condition);
      case CONVERT -> convert(paths[0], kind);
      case OPTIMISTIC -> atEnd(new StampSteps.Optimistic(paths[0]), Condition.ALWAYS);
      case VALIDATE ->
          after(Condition.TRUE, new StampSteps.Valid(paths[0]), new StampSteps.Invalid(paths[0]));
      case RELEASE -> release(paths[0], kind, condition, action.unless(), exceptions);
      case PUBLISH -> atEnd(new EdgeSteps.Release(paths[0], kind), condition);
      case LOCK -> lock(paths[0], shared, condition);
      case UNLOCK -> unlock(paths[0], shared);
      case UNLOCK_OWNED -> before(new LockSteps.GiveOwned(paths[0]));
      case AWAIT -> await(paths[0]);
      case PLACE -> place(paths[0], paths[1], condition);
      case TAKE -> atEnd(new ElementSteps.Remove(paths[0], paths[1]), condition);
      case LOOK -> atEnd(new ElementSteps.Look(paths[0], paths[1]), condition);
      case LOOK_EACH -> atEnd(new ElementSteps.LookEach(paths[0], paths[1]), condition);
      case FOR -> before(new ElementSteps.For(paths[0]));
      case LOOK_CALLER -> before(new ElementSteps.LookCaller(paths[0], false));
      case LOOK_EACH_CALLER -> before(new ElementSteps.LookCaller(paths[0], true));
      case NODE_PUT -> before(new NodeSteps.Put(paths[0], paths[1]));
      case NODE_MADE -> before(new NodeSteps.Made(paths[0]));
      case NODE_GET ->
          before(paths[0].isSelf() ? new NodeSteps.GetOwn() : new NodeSteps.Get(paths[0]));
      case NODE_KEY ->
          before(paths[0].isSelf() ? new NodeSteps.KeyOwn() : new NodeSteps.Key(paths[0]));
      case NODE_SEE -> before(new NodeSteps.See(paths[0]));
      case NODE_RETURN -> nodeReturn();
      case BIND -> atEnd(new ElementSteps.Bind(paths[0], paths[1]), Condition.ALWAYS);
      case BORN -> before(new ReferenceSteps.Born(paths[0]));
      case WATCH -> atEnd(new ReferenceSteps.Watch(paths[0], paths[1]), Condition.ALWAYS);
      case ACQUIRE_WATCHED -> atEnd(new ReferenceSteps.AcquireWatched(paths[0]), Condition.ALWAYS);
      case SEEN_CALLER -> atEnd(new ElementSteps.SeenCaller(paths[0]), Condition.ALWAYS);
      case LOOK_BOUND -> atEnd(new ElementSteps.LookBound(paths[0], paths[1]), Condition.ALWAYS);
      case PLACE_EACH -> before(new ElementSteps.PlaceEach(paths[0], paths[1]));
      case FILL -> before(new ElementSteps.Fill(paths[0], paths[1], paths[2]));
      case COPYING -> before(new NodeSteps.Copying());
      case ARRIVE -> before(new EdgeSteps.Arrive(paths[0], kind));
      case START -> start();
      case END -> end();
      case JOINED -> atEnd(new ThreadSteps.Joined(paths[0]), condition);
      case INTERRUPT -> before(new ThreadSteps.Interrupt(paths[0]));
      case FAILED_INITIALIZER -> atEnd(new InitializationSteps.Failed(), Condition.ALWAYS);
      case INTERRUPTED -> atEnd(new ThreadSteps.Interrupted(paths[0]), condition);
      case CONNECT -> before(new SocketSteps.Connect(paths[0]));
      case CONNECTED, ACCEPTED -> atEnd(new SocketSteps.On(paths[0], verb), Condition.ALWAYS);
      case SEND, SEND_END, DISCONNECT -> before(new SocketSteps.On(paths[0], verb));
      case RECEIVE, RECEIVE_END -> atEnd(new SocketSteps.On(paths[0], verb), condition, exceptions);
      case CALL_MOCK -> before(new MockSteps.Call(paths[0].optional(), paths[1].optional()));
      case STUB_NEXT_CALL -> before(new MockSteps.Stub(paths[0].optional(), false));
      case STUB_LAST_CALL -> before(new MockSteps.Stub(paths[0].optional(), true));
      case MAY_RELEASE -> before(new PossibleSteps.Release(paths[0]));
      case MAY_ACQUIRE -> atEnd(new PossibleSteps.Acquire(paths[0], describe(action)), condition);
      case READ -> atEnd(new EdgeSteps.Read(paths[0]), condition);
      case WRITE,
          UPDATE,
          COMPARE,
          COMPARE_RELEASE,
          EXCHANGE,
          CALLBACK,
          MONITORS -> {} // The weaver implements these.
    }
  }

  /**
   * Names a call for reports: by the name of its global object if it has one, else by its method.
   */
  private String describe(Action a) {
    String object = a.objects().get(0);
    return object.startsWith("global.")
        ? "a call on a " + object.substring("global.".length())
        : "a call of " + method.split("\\(", 2)[0];
  }

  private void before(Step step) {
    before = Sequence.of(before, step);
  }

  private void after(Condition condition, Step then, Step otherwise) {
    after =
        Sequence.of(
            after,
            condition == Condition.ALWAYS ? then : new Conditional(condition, then, otherwise));
  }

  private void thrown(Step step) {
    thrown = Sequence.of(thrown, step);
  }

  /** Acquires at the end, on the condition; also where one of these exceptions is thrown. */
  private void acquire(
      Path path, EdgeKind kind, Condition condition, FieldTest unless, String... exceptions) {
    Step acquire = new EdgeSteps.Acquire(path, kind);
    atEnd(unless == null ? acquire : new Unless(unless, acquire, null), condition, exceptions);
  }

  /**
   * Releases at the start; retracted where the condition does not hold at the end, where the test
   * does, and where the method throws another exception than these.
   */
  private void release(
      Path path, EdgeKind kind, Condition condition, FieldTest unless, String... exceptions) {
    before(new EdgeSteps.Release(path, kind));
    Step retract = new EdgeSteps.Retract(kind);
    Step whenReturned = unless == null ? null : new Unless(unless, null, retract);
    if (condition != Condition.ALWAYS) {
      after(condition, whenReturned, retract);
    } else if (whenReturned != null) {
      after(Condition.ALWAYS, whenReturned, null);
    }
    Step whenThrown = retract;
    for (String exception : exceptions) {
      whenThrown = new Thrown(exception, whenReturned, whenThrown);
    }
    thrown(whenThrown);
  }

  /** The method runs a task, and works for the task's test until it ends. */
  private void execute(Path task) {
    before(new TaskSteps.Begin(task));
    after(Condition.ALWAYS, new TaskSteps.End(), null);
    thrown(new TaskSteps.End());
  }

  /** The thread arrives at the present phase of a phaser and waits for its end. */
  private void phaseMeet(Path root) {
    before(new PhaserSteps.Arrive(root));
    after(Condition.ALWAYS, new PhaserSteps.Met(), null);
  }

  /**
   * The phase before the one that the method returns has ended; on a condition, the last phase of a
   * phaser that has terminated.
   */
  private void phasePass(Path root, Condition condition) {
    boolean always = condition == Condition.ALWAYS;
    after(condition, always ? new PhaserSteps.Passed(root) : new PhaserSteps.Ended(root), null);
  }

  /** A stamped lock is given back. */
  private void unstamp(Path path, boolean shared, Condition condition) {
    before(new StampSteps.Give(path, shared));
    after(condition, new StampSteps.Gave(shared), new EdgeSteps.Retract(LockSteps.kind(shared)));
    thrown(new EdgeSteps.Retract(LockSteps.kind(shared)));
  }

  /** A stamped lock is turned into another mode; none for a plain edge. */
  private void convert(Path path, EdgeKind to) {
    before(new StampSteps.Converting(path, to));
    after(Condition.TRUE, new StampSteps.Converted(path, to), new StampSteps.NotConverted(to));
  }

  /** A lock is taken. */
  private void lock(Path path, boolean shared, Condition condition) {
    Step take =
        path.isOfSelf()
            ? new LockSteps.TakeOwn(path, shared)
            : new LockSteps.Take(path, new Path(Path.Base.SELF), shared);
    atEnd(take, condition);
  }

  /** A lock is given back. */
  private void unlock(Path path, boolean shared) {
    before(new LockSteps.Give(path, shared));
    thrown(new LockSteps.Retract(shared));
  }

  /** A condition of a lock is waited on. */
  private void await(Path path) {
    before(new LockSteps.Wait(path));
    after(Condition.ALWAYS, new LockSteps.Waited(), null);
    thrown(new LockSteps.Waited());
  }

  /** An element is placed in a container. */
  private void place(Path container, Path element, Condition condition) {
    before(new ElementSteps.Place(container, element));
    Step withdraw = new ElementSteps.Withdraw(container, element);
    if (condition != Condition.ALWAYS) {
      after(condition, null, withdraw);
    }
    thrown(withdraw);
  }

  /** The value of the node seen last is returned. */
  private void nodeReturn() {
    entry = true;
    atEnd(new NodeSteps.Return(), Condition.NON_NULL);
  }

  /** The receiver, a thread, is started. */
  private void start() {
    before(new ThreadSteps.Start());
    thrown(new ThreadSteps.NotStarted());
  }

  /** The current thread ends with the method. */
  private void end() {
    endsThread = true;
    before(new FlockExit(false));
    after(Condition.ALWAYS, new FlockExit(true), null);
    thrown(new FlockExit(true));
    after(Condition.ALWAYS, new ThreadSteps.End(), null);
    thrown(new ThreadSteps.End());
  }

  private void atEnd(Step step, Condition condition, String... exceptions) {
    after(condition, step, null);
    for (String exception : exceptions) {
      thrown(new Thrown(exception, step, null));
    }
  }

  /** All steps are taken where the rule's point is reached, inside of a method. */
  public void atPoint() {
    before = Sequence.of(before, after); // conditions are on the value at the point
    after = null;
    thrown = null;
  }

  /** Whether the rule has anything to do but at a normal return. */
  public boolean needsEntry() {
    return entry || mute || before != null || thrown != null;
  }

  /** Whether it has anything to do but at the start, or keeps in its frame what is done there. */
  public boolean needsExit() {
    boolean frameless = before == null || before instanceof PointStep;
    return entry || mute || !frameless || after != null || thrown != null;
  }

  /** The rule, registered; returns its number. */
  public int register() {
    return CallRules.add(
        new CallRule(
            owner, method, mute, handOver, outsideOnly, endsThread, before, after, thrown));
  }
}
