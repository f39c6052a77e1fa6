package dev.redflag.runtime.site;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.runtime.memory.Memory;
import dev.redflag.runtime.shadow.Garbage;
import dev.redflag.runtime.shadow.ShadowTable;
import dev.redflag.runtime.shadow.Slot;
import dev.redflag.runtime.shadow.Sweeper;
import java.lang.ref.Reference;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class SitesTest {
  private static final int STATIC = 0x8;
  private static final int FINAL = 0x10;
  private static final int VOLATILE = 0x40;

  /** As a class looks after weaving. */
  @SuppressWarnings("unused")
  private static class Woven {
    int count;
    volatile int flag;
    final int constant = 1;
    static int total;
    static volatile int mode;
    transient long w0;
    transient long r0;
    transient Object v1;
    transient Object side;
  }

  private static final class Heir extends Woven {}

  /** A class that never met the weaver, with a superclass of the same kind. */
  @SuppressWarnings("unused")
  private static class Plain {
    int a;
    int b;
    static int s;
  }

  @SuppressWarnings("unused")
  private static final class PlainHeir extends Plain {
    int c;
  }

  private static final FieldRecord[] FIELDS = {
    new FieldRecord("count", "I", 0, 0, "w0", "r0"),
    new FieldRecord("flag", "I", VOLATILE, 1, "v1", null),
    new FieldRecord("constant", "I", FINAL, 2, null, null),
    new FieldRecord("total", "I", STATIC, 3, null, null),
    new FieldRecord("mode", "I", STATIC | VOLATILE, 4, null, null)
  };

  private static final ClassLoader LOADER = SitesTest.class.getClassLoader();

  private static final ClassRecord RECORD =
      ClassRecords.register(Woven.class.getName(), LOADER, FIELDS, "side", 0, null);

  private static int site(Class<?> owner, String field, boolean isStatic) {
    return Sites.register(
        new Site(
            "Code", "method", "Code.java", 1, 0, RECORD, owner.getName(), field, "I", isStatic));
  }

  @Test
  void aSiteIsUnboundUntilItRuns() {
    int site = site(Woven.class, "count", false);
    assertThat(SiteBindings.slot(site)).isEqualTo(Slot.UNBOUND);
    Binding b = SiteBindings.binding(site, new Woven());
    assertThat(SiteBindings.slot(site)).isEqualTo(b.slot);
    assertThat(SiteBindings.binding(site)).isSameAs(b);
    assertThat(b.declaring).isSameAs(RECORD);
    assertThat(Slot.writeOffset(b.slot)).isEqualTo(Memory.U.objectFieldOffset(Woven.class, "w0"));
    assertThat(Slot.readOffset(b.slot)).isEqualTo(Memory.U.objectFieldOffset(Woven.class, "r0"));
    assertThat(b.sideOffset).isEqualTo(Memory.U.objectFieldOffset(Woven.class, "side"));
  }

  @Test
  void anInheritedFieldBindsToItsDeclaringClass() {
    int site = site(Heir.class, "count", false);
    assertThat(SiteBindings.binding(site, new Heir()).declaringName)
        .isEqualTo(Woven.class.getName());
    int named = site(Heir.class, "count", false);
    assertThat(SiteBindings.binding(named).slot).isEqualTo(SiteBindings.binding(site).slot);
  }

  @Test
  void finalAndVolatileFieldsHaveNoWords() {
    int constant = site(Woven.class, "constant", false);
    assertThat(SiteBindings.binding(constant, new Woven()).slot).isEqualTo(Slot.UNTRACKED);
    int flag = site(Woven.class, "flag", false);
    Binding b = SiteBindings.binding(flag, new Woven());
    assertThat(b.slot).isEqualTo(Slot.VOLATILE);
    assertThat(b.syncOffset).isEqualTo(Memory.U.objectFieldOffset(Woven.class, "v1"));
  }

  @Test
  void staticFieldsHaveTheirShadowInTheRecord() {
    int total = site(Heir.class, "total", true);
    Binding b = SiteBindings.binding(total);
    assertThat(b.statics).isSameAs(RECORD.statics);
    assertThat(Slot.ordinal(b.slot)).isEqualTo(3);
    assertThat(SiteBindings.statics(total)).isSameAs(RECORD.statics);
    int mode = site(Woven.class, "mode", true);
    assertThat(SiteBindings.binding(mode).staticSync).isSameAs(RECORD.staticSyncs[4]).isNotNull();
  }

  @Test
  void fieldsOfClassesThatWereNotWovenHaveLocationsOfTheirOwn() {
    PlainHeir target = new PlainHeir();
    List<Integer> locations = new ArrayList<>();
    for (String field : List.of("a", "b")) {
      Binding b = SiteBindings.binding(site(PlainHeir.class, field, false), target);
      assertThat(b.slot).isEqualTo(Slot.TABLE);
      assertThat(b.declaringName).isEqualTo(Plain.class.getName());
      locations.add(b.location);
    }
    locations.add(SiteBindings.binding(site(PlainHeir.class, "c", false), target).location);
    assertThat(locations).doesNotHaveDuplicates();
    Binding s = SiteBindings.binding(site(PlainHeir.class, "s", true));
    assertThat(s.statics).isSameAs(ShadowTable.UNWOVEN.get(Plain.class));
  }

  @Test
  void aSiteWhoseClassCannotBeFoundStaysUnbound() {
    int site =
        Sites.register(new Site("Code", "m", null, 1, 0, RECORD, "no.such.Class", "f", "I", false));
    assertThat(SiteBindings.binding(site)).isNull();
    assertThat(SiteBindings.slot(site)).isEqualTo(Slot.UNBOUND);
  }

  @Test
  void siteZeroIsUntracked() {
    assertThat(SiteBindings.slot(0)).isEqualTo(Slot.UNTRACKED);
    assertThat(SiteBindings.binding(0)).isNull();
    assertThat(Sites.site(0)).isNull();
  }

  @Test
  void aClassWovenAgainKeepsItsRecord() {
    assertThat(ClassRecords.register(Woven.class.getName(), LOADER, FIELDS, "side", 0, null))
        .isSameAs(RECORD);
    assertThat(ClassRecords.classRecord(Woven.class.getName(), LOADER)).isSameAs(RECORD);
    assertThat(ClassRecords.classRecord(RECORD.number)).isSameAs(RECORD);
    assertThat(ClassRecords.classRecord(Woven.class.getName(), null)).isNull();
  }

  /** A loader with the nastiest identity that a program could give it. */
  private static final class Hostile extends ClassLoader {
    @Override
    public int hashCode() {
      throw new IllegalStateException("the program's code was called");
    }

    @Override
    public boolean equals(Object o) {
      throw new IllegalStateException("the program's code was called");
    }
  }

  @Test
  void loadersAreToldApartByIdentity() {
    Hostile one = new Hostile();
    Hostile other = new Hostile();
    ClassRecord a = ClassRecords.register("p.Same", one, new FieldRecord[0], null, 0, null);
    ClassRecord b = ClassRecords.register("p.Same", other, new FieldRecord[0], null, 0, null);
    assertThat(a).isNotSameAs(b);
    assertThat(ClassRecords.classRecord("p.Same", one)).isSameAs(a);
    assertThat(a.loader()).isSameAs(one);
  }

  @Test
  void theRecordsOfALoaderGoWithIt() {
    ClassLoader loader = new Hostile();
    ClassRecord record = ClassRecords.register("p.Gone", loader, new FieldRecord[0], null, 0, null);
    int number = record.number;
    int site =
        Sites.register(
            new Site("p.Gone", "run", "Gone.java", 7, 0, record, "p.Gone", "f", "I", false));
    record = null;
    loader = null;
    Garbage.collect();
    Sweeper.sweep();
    ClassRecords.register(
        "p.Any", LOADER, new FieldRecord[0], null, 0, null); // clears up on the way
    assertThat(ClassRecords.classRecord(number)).isNull();
    assertThat(Sites.site(site).frame()).hasToString("p.Gone.run(Gone.java:7)");
    assertThat(Sites.site(site).owner()).isNull();
    assertThat(SiteBindings.slot(site)).isEqualTo(Slot.UNTRACKED);
  }

  @Test
  void aFreedIdKeepsNoOffsetForItsNextSite() {
    ClassLoader loader = new Hostile();
    ClassRecord user = ClassRecords.register("p.User", loader, new FieldRecord[0], null, 0, null);
    String owner = Woven.class.getName();
    int site =
        Sites.register(new Site("p.User", "m", null, 1, 0, user, owner, "count", "I", false));
    SiteBindings.binding(site, new Woven());
    assertThat(SiteBindings.sideOffset(site)).isPositive();
    Reference.reachabilityFence(loader);
    user = null;
    loader = null;
    Garbage.collect();
    Sweeper.sweep();
    site(Woven.class, "count", false); // A registration frees the ids of unloaded classes.
    assertThat(SiteBindings.sideOffset(site)).isZero();
  }

  @Test
  void theNumbersOfSitesAreGivenAgainLater() {
    int before = Sites.count();
    int rounds = 60;
    int each = 5_000;
    for (int i = 0; i < rounds; i++) {
      ClassLoader loader = new Hostile();
      ClassRecord record =
          ClassRecords.register("p.Many", loader, new FieldRecord[0], null, 0, null);
      for (int k = 0; k < each; k++) {
        Sites.register(new Site("p.Many", "m", null, k, k, record, "p.Many", "f", "I", false));
      }
      record = null;
      loader = null;
      Garbage.collect();
      Sweeper.sweep();
    }
    assertThat(Sites.recycled()).isPositive();
    assertThat(Sites.count() - before).isLessThan(rounds * each / 3);
    assertThat(Sites.dropped()).isZero();
  }
}
