package dev.redflag.twins.roots;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.instrument.config.NamePattern;
import dev.redflag.twins.shared.CodeRoles;
import java.lang.ref.SoftReference;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class RootSearchTest {
  static final class Service {

    Object part = new Object();
  }

  static final class Fake {
    final Object part = new Object();
  }

  private static final String SERVICE = Service.class.getName();

  private final Service service = new Service();
  private final Object target = new Object();

  private RootSearch search(List<Object> fixtures, List<Object> mocks, int maxObjects) {
    CodeRoles roles = new CodeRoles(NamePattern.of(""));
    roles.assign(SERVICE, false);
    roles.assign(Fake.class.getName(), true);
    MainCode code = new MainCode(roles, () -> new Class<?>[] {Service.class, Fake.class});
    return new RootSearch(code, new Roots(List.of(service), fixtures, mocks), maxObjects);
  }

  private RootSearch.Step find(Object part, Object wanted) {
    service.part = part;
    return search(List.of(), List.of(), 100).find(wanted);
  }

  @Test
  void aPathStartsAtASharedInstanceAndLeavesOutTheJdk() {
    RootSearch.Step inList = find(new ArrayList<>(List.of(target)), target);
    assertThat(inList.fields()).containsExactly(SERVICE + ".part");
    assertThat(inList)
        .matches(step -> !step.isStatic() && !step.passesOnlyFields() && !step.isSupplied());
    assertThat(find(target, target).passesOnlyFields()).isTrue();
  }

  @Test
  void noPathPassesAFakeAWeakReferenceOrAThread() {
    Fake fake = new Fake();
    assertThat(find(fake, fake.part)).isNull();
    assertThat(find(new WeakReference<>(target), target)).isNull();
    assertThat(find(new SoftReference<>(target), target)).isNotNull();
    Runnable task = () -> {};
    assertThat(find(new Thread(task), task)).isNull();
  }

  @Test
  void thePartsOfASpyAreNotShared() {
    Service spy = new Service();
    spy.part = service.part;
    assertThat(search(List.of(), List.of(spy), 100).find(service.part)).isNull();
  }

  @Test
  void whatLiesBehindAListOfTheTestIsSupplied() {
    service.part = new ArrayList<>(List.of(target));
    assertThat(search(List.of(service.part), List.of(), 100).find(target).isSupplied()).isTrue();
  }

  @Test
  void aSearchSaysThatItHasReachedItsLimit() {
    service.part = new Object[] {new Object[] {new Object[] {target}}};
    RootSearch search = search(List.of(), List.of(), 3);
    assertThat(search.find(target)).isNull();
    assertThat(search.isExhausted()).isTrue();
  }
}
