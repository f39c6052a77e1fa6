package dev.redflag.stress;

import dev.redflag.runtime.site.ClassRecord;
import dev.redflag.runtime.site.ClassRecords;
import dev.redflag.runtime.site.FieldRecord;
import dev.redflag.runtime.site.Site;
import dev.redflag.runtime.site.SiteBindings;
import dev.redflag.runtime.site.Sites;
import org.jspecify.annotations.NullMarked;
import org.openjdk.jcstress.annotations.Actor;
import org.openjdk.jcstress.annotations.Expect;
import org.openjdk.jcstress.annotations.JCStressTest;
import org.openjdk.jcstress.annotations.Outcome;
import org.openjdk.jcstress.annotations.State;
import org.openjdk.jcstress.infra.results.ZZ_Result;

/** A thread that sees the slot of a site also gets the offset of the object's read sets. */
@NullMarked
@JCStressTest
@State
@Outcome(id = "true, true", expect = Expect.ACCEPTABLE, desc = "The binding is complete.")
@Outcome(id = "false, false", expect = Expect.ACCEPTABLE, desc = "The site is not bound yet.")
@Outcome(expect = Expect.FORBIDDEN, desc = "The slot is visible without the offset.")
public class BoundSiteIsComplete {
  private static final String NAME = Target.class.getName();
  private static final ClassRecord RECORD =
      ClassRecords.register(
          NAME,
          Target.class.getClassLoader(),
          new FieldRecord[] {new FieldRecord("value", "I", 0, 0, "writeWord", "readWord")},
          "side",
          0,
          null);
  private static final Site SITE =
      new Site(NAME, "run", null, 1, 0, RECORD, NAME, "value", "I", false);

  private final int site = Sites.register(SITE);

  /** Has the fields that instrumentation would inject. */
  static final class Target {
    int value;
    long writeWord;
    long readWord;
    Object side = "";
  }

  @Actor
  public void bind() {
    SiteBindings.binding(site, new Target());
  }

  @Actor
  public void use(ZZ_Result result) {
    result.r1 = SiteBindings.slot(site) > 0;
    result.r2 = result.r1 && SiteBindings.sideOffset(site) > 0;
  }
}
