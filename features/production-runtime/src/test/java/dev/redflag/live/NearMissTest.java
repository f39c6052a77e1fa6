package dev.redflag.live;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.production.runtime.datacollider.Collider;
import dev.redflag.production.runtime.datacollider.ColliderSettings;
import dev.redflag.production.runtime.datacollider.NearMisses;
import dev.redflag.production.runtime.sampling.ArmedSite;
import dev.redflag.production.runtime.sampling.RetiredSites;
import dev.redflag.runtime.race.RaceRecord;
import dev.redflag.runtime.race.Races;
import dev.redflag.runtime.site.Site;
import dev.redflag.runtime.site.Sites;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Watched sites, with a clock that stands still. A pause that a test does not expect never ends.
 */
@Timeout(60)
class NearMissTest {

  private static final long MILLI = 1_000_000;
  private static final String HERE = NearMissTest.class.getName();

  static final class Target {
    int count;
  }

  private final List<RaceRecord> found = new CopyOnWriteArrayList<>();
  private final AtomicLong clock = new AtomicLong();
  private final Collider collider = new Collider(clock::get, null);
  private final NearMisses nearMisses = collider.nearMisses();
  private final Target target = new Target();
  private int read;
  private int write;

  @BeforeEach
  void begin() {
    Races.sink((record, repeat) -> found.add(record));
    collider.begin(new ColliderSettings(1, 15 * MILLI, 15 * MILLI, 1_000 * MILLI, 1));
    nearMisses.begin(10, 1_000 * MILLI, 1);
    read = site(false, true);
    write = site(true, true);
  }

  @AfterEach
  void end() {
    Races.sink(null);
    collider.end();
  }

  private int site(boolean writes, boolean fades) {
    Site site = new Site(HERE, "m", null, 1, 1, null, Target.class.getName(), "count", "I", false);
    int number = collider.add(new ArmedSite(site, Sites.register(site), writes));
    collider.watch(number, fades);
    return number;
  }

  private static void inAnotherThread(Runnable access) throws InterruptedException {
    Thread thread = new Thread(access);
    thread.start();
    thread.join();
  }

  private Thread pausedAt(Runnable access) {
    Thread thread = new Thread(access);
    thread.start();
    while (collider.waiting() == 0 && thread.isAlive()) {
      Thread.onSpinWait();
    }
    assertThat(collider.waiting()).isOne();
    return thread;
  }

  private void pauseInVain(Runnable access) throws InterruptedException {
    Thread thread = pausedAt(access);
    clock.addAndGet(15 * MILLI);
    thread.join();
  }

  private void repeat(int times, int site) {
    for (int i = 0; i < times; i++) {
      collider.read(this, -1, site);
    }
  }

  @Test
  void aNearMissPausesAndOnlyAConflictDuringThePauseIsARace() throws Exception {
    collider.write(target, -1, 1, write);
    Thread reader = pausedAt(() -> collider.read(target, -1, read));
    assertThat(found).isEmpty();
    collider.write(target, -1, 2, write);
    reader.join();
    assertThat(found).singleElement().matches(RaceRecord::proved);
  }

  @Test
  void oneThreadTwoReadsAnotherObjectAndAnOldWriteAreNoNearMiss() throws Exception {
    collider.read(target, -1, read);
    inAnotherThread(() -> collider.read(target, -1, read));
    clock.addAndGet(101 * MILLI);
    collider.write(target, -1, 1, write);
    collider.read(target, -1, read);
    inAnotherThread(() -> collider.write(new Target(), -1, 1, write));
    assertThat(nearMisses.watched()).isEqualTo(5);
    assertThat(nearMisses.found()).isZero();
  }

  @Test
  void accessesUnderTheMonitorOfTheirObjectAreNoNearMiss() throws Exception {
    Runnable locked =
        () -> {
          synchronized (target) {
            collider.write(target, -1, 1, write);
          }
        };
    locked.run();
    inAnotherThread(locked);
    assertThat(nearMisses.found()).isZero();
    pauseInVain(() -> collider.read(target, -1, read));
  }

  @Test
  void theEarlierSiteOfANearMissPausesOnceAtItsNextObject() throws Exception {
    collider.write(target, -1, 1, write);
    pauseInVain(() -> collider.read(target, -1, read));
    pauseInVain(() -> collider.write(new Target(), -1, 1, write));
    collider.write(new Target(), -1, 1, write);
    assertThat(collider.fired()).isEqualTo(2);
    assertThat(found).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aPauseStaysDueWhenItsClassIsLoadedAgainOrRetransformed(boolean fades) throws Exception {
    collider.write(target, -1, 1, write);
    pauseInVain(() -> collider.read(target, -1, read));
    collider.watch(read, fades);
    collider.watch(write, fades);

    Target next = new Target();
    Thread writer = pausedAt(() -> collider.write(next, -1, 1, write));
    collider.read(next, -1, read);
    writer.join();
    assertThat(found).singleElement().matches(RaceRecord::proved);
  }

  @Test
  void aSiteRetiresWhenItsCreditIsSpentAndLaterAfterANearMiss() throws Exception {
    int alone = site(false, true);
    repeat(NearMisses.CREDIT - 1, alone);
    assertThat(RetiredSites.RETIRED[alone]).isFalse();
    repeat(1, alone);
    assertThat(RetiredSites.RETIRED[alone]).isTrue();

    collider.write(target, -1, 1, write);
    pauseInVain(() -> collider.read(target, -1, read));
    repeat(NearMisses.CREDIT, read);
    assertThat(RetiredSites.RETIRED[read]).isFalse();
    repeat(NearMisses.EXTRA_CREDIT, read);
    assertThat(RetiredSites.RETIRED[read]).isTrue();
  }

  @Test
  void aRetiredSiteHasItsHookOnlyWhileItsPartnerPauses() throws Exception {
    collider.read(target, -1, read);
    nearMisses.retire(read);
    Thread writer = pausedAt(() -> collider.write(target, -1, 1, write));
    assertThat(RetiredSites.RETIRED[read]).isFalse();
    collider.read(target, -1, read);
    writer.join();
    assertThat(found).hasSize(1);
    assertThat(RetiredSites.RETIRED[read]).isTrue();
  }

  @Test
  void aFailedCollectionRevivesOnlyTheFadedCallsOfItsUsers() {
    Site site = new Site(HERE, "m", null, 1, 1, null, "java.util.List", "clear", "()V", false);
    int call = collider.add(new ArmedSite(site, Sites.register(site), true));
    collider.watch(call, true);
    nearMisses.retire(call);
    nearMisses.retire(read);

    nearMisses.reviveCallsIn(Set.of("other.User"));
    assertThat(RetiredSites.RETIRED[call]).isTrue();

    nearMisses.reviveCallsIn(Set.of(HERE));
    assertThat(RetiredSites.RETIRED[call]).isFalse();
    assertThat(RetiredSites.RETIRED[read]).isTrue();
  }

  @Test
  void aLastingSiteWaitsForNewCredit() {
    int lasting = site(false, false);
    repeat(2 * NearMisses.CREDIT, lasting);
    assertThat(nearMisses.watched()).isEqualTo(NearMisses.CREDIT);
    assertThat(RetiredSites.RETIRED[lasting]).isFalse();
    nearMisses.renewCredit(9);
    repeat(NearMisses.CREDIT, lasting);
    assertThat(nearMisses.watched()).isEqualTo(NearMisses.CREDIT + 10);
    nearMisses.retireIn(Set.of(HERE));
    assertThat(RetiredSites.RETIRED[lasting]).isTrue();
    assertThat(RetiredSites.RETIRED[read]).isFalse();
  }

  @Test
  void aNearMissThatTheRateDoesNotAllowIsLeftToTheRotation() throws Exception {
    nearMisses.begin(1, 0, 1);
    collider.write(target, -1, 1, write);
    pauseInVain(() -> collider.read(target, -1, read));
    repeat(NearMisses.CREDIT + NearMisses.EXTRA_CREDIT, write);
    assertThat(collider.fired()).isOne();
    assertThat(nearMisses.takeUndersampled()).containsExactly(HERE);
  }
}
