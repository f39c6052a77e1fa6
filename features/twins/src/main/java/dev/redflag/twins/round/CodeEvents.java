package dev.redflag.twins.round;

import dev.redflag.agent.mode.libraries.LibraryField;
import dev.redflag.instrument.roles.SharedByDesign.Intent;
import dev.redflag.runtime.mode.twins.TwinEvents;
import dev.redflag.runtime.mode.twins.TwinSites;
import dev.redflag.runtime.thread.Threads;
import dev.redflag.runtime.thread.Work;
import dev.redflag.twins.shared.Hidden;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Passes the calls of the project's code, of Mockito and of containers to the running test. */
public final class CodeEvents implements TwinEvents {
  /** The objects of a test, and the twin that the current thread works for. */
  private record Caller(Instances instances, int twin) {}

  private final Rounds rounds;

  public CodeEvents(Rounds rounds) {
    this.rounds = rounds;
  }

  @Override
  public void onMeetingSite(int site) {
    Round round = roundAt(site);
    if (round != null) {
      round.meet(site);
    }
  }

  @Override
  public void onStaticUpdate(int site) {
    Preparation preparation = Threads.current().inRuntime ? null : rounds.prepared.get();
    if (preparation != null) {
      preparation.meetAtUpdate(site);
      return;
    }
    Round round = roundAt(site);
    if (round != null) {
      round.meetAtUpdate(site);
    }
  }

  @Override
  public void onEntry(int site) {
    Round round = roundAt(site);
    if (round != null) {
      Hidden.run(() -> round.onEntry(site));
    }
  }

  @Override
  public void onUse(Object instance, int site) {
    Round round = roundAt(site);
    if (round != null && intentOf(instance) != Intent.NONE) {
      Caller caller = caller();
      Hidden.run(
          () -> round.instances().addUse(instance, site, caller == null ? null : caller.twin));
    } else {
      TwinSites.close(site);
    }
  }

  private @Nullable Round roundAt(int site) {
    Round round = rounds.current;
    if (round == null) {
      TwinSites.close(site);
    }
    return Threads.current().inRuntime ? null : round;
  }

  @Override
  public Object onObtain(Object object, int site, boolean isQuery) {
    stopUnmockedTearDown(object);
    Caller caller = caller();
    Intent intent = caller == null ? Intent.NONE : intentOf(object);
    if (intent == Intent.NONE && !isQuery) {
      Hidden.run(() -> addUnshared(caller, object));
    }
    // An immutable result of a query is a value, which may rightly differ between the twins.
    if (caller == null || intent == Intent.NONE || (isQuery && intent == Intent.IMMUTABLE)) {
      return object;
    }
    Instances.Offer own = new Instances.Offer(object, new CompletableFuture<>());
    own.published().complete(true);
    Instances.Offer chosen = Hidden.get(() -> caller.instances.choose(caller.twin, site, own), own);
    chosen.published().join();
    return chosen.instance();
  }

  /** A set-up that has failed may not have installed the mocks that its tear-down relies on. */
  private void stopUnmockedTearDown(Object object) {
    Round round = rounds.current;
    if (round != null
        && round.lacksMocks(Thread.currentThread())
        && Hidden.get(() -> rounds.roles.extendsMain(object.getClass()), true)) {
      throw new IllegalStateException(
          "Redflag has stopped this tear-down, because its set-up failed before it had installed all mocks");
    }
  }

  private void addUnshared(@Nullable Caller caller, Object object) {
    Round round = rounds.current;
    if (!rounds.roles.isMain(object.getClass().getName())) {
      return;
    } else if (caller == null || (round != null && round.hasOneFixture())) {
      addFixture(caller, object);
    }
    if (caller != null) {
      caller.instances.unshared.add(object.getClass());
    }
  }

  @Override
  public void onFixture(Object object, String creator) {
    Caller caller = caller();
    Hidden.run(
        () -> {
          if (!rounds.roles.isMain(creator) && !rounds.roles.isTest(creator)) {
            addFixture(caller, object);
          }
        });
  }

  private void addFixture(@Nullable Caller caller, Object object) {
    if (caller == null) {
      rounds.addCommonFixture(object);
    } else {
      caller.instances.addFixture(object);
    }
  }

  @Override
  public void onHandler(Object handler, Object settings) {
    withCaller(caller -> caller.instances.commonMocks.addHandler(caller.twin, handler, settings));
  }

  @Override
  public Object ownHandler(Object handler, Object settings, @Nullable Object invocation) {
    Round round = rounds.current;
    Rehearsing rehearsing = rounds.rehearsing();
    if (round == null) {
      return rehearsing == null
          ? handler
          : Hidden.get(() -> rehearsing.handlerOf(handler, settings, invocation), handler);
    }
    CommonMocks mocks = round.instances().commonMocks;
    Work work = Threads.current().history.work;
    Twin twin = round.twinOf(work);
    if (twin != null
        && (invocation == null || (work != null && work.isCertain()) || !round.servesBoth())) {
      return Hidden.get(() -> mocks.handlerOf(twin.index, handler, settings), handler);
    }
    return (invocation == null || !round.isInTestMethod() || round.isOfOtherTest(work))
        ? handler
        : Hidden.get(() -> mocks.handlerOfCall(handler, settings, invocation), handler);
  }

  @Override
  public void onSingleton(Object bean) {
    Hidden.run(() -> rounds.roles.addSingleton(bean));
  }

  @Override
  public void onInterceptor(Object interceptor) {
    withCaller(caller -> caller.instances.addInterceptor(caller.twin, interceptor));
  }

  @Override
  public void onMock(Object mock, Object settings) {
    withCaller(
        caller -> {
          boolean isSpy = isSpy(settings);
          if (isSpy) {
            rounds.roles.addSpy(mock);
          }
          caller.instances.addMock(
              caller.twin, mock, settings, isSpy && rounds.roles.intentOf(mock) != Intent.NONE);
        });
  }

  private static boolean isSpy(Object settings) {
    return LibraryField.SPIED_INSTANCE.of(settings) != null
        || (LibraryField.DEFAULT_ANSWER.of(settings) instanceof Enum<?> answer
            && answer.name().equals("CALLS_REAL_METHODS"));
  }

  @Override
  public Object ownMock(Object object) {
    Caller caller = caller();
    return caller == null ? object : caller.instances.ownMock(caller.twin, object);
  }

  private Intent intentOf(Object object) {
    return Hidden.get(() -> rounds.roles.intentOf(object), Intent.NONE);
  }

  private void withCaller(Consumer<Caller> step) {
    Caller caller = caller();
    if (caller != null) {
      Hidden.run(() -> step.accept(caller));
    }
  }

  private @Nullable Caller caller() {
    Round round = rounds.current;
    Twin twin = round == null ? null : round.twinOf(Threads.current().history.work);
    if (round != null && twin != null) {
      return new Caller(round.instances(), twin.index);
    }
    Preparation prepared = rounds.prepared.get();
    return prepared == null
        ? null
        : new Caller(prepared.instances, Thread.currentThread() instanceof Twin.Runner ? 1 : 0);
  }
}
