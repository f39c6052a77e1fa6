package dev.redflag.production.runtime.sampling;

import dev.redflag.runtime.jdk.objects.StateTable;
import dev.redflag.runtime.jdk.objects.effects.CallEffect;
import dev.redflag.runtime.jdk.objects.effects.ClassEffects;
import dev.redflag.runtime.jdk.objects.effects.SiteEffects;
import dev.redflag.runtime.jdk.objects.effects.StateEffect;
import dev.redflag.runtime.memory.DeclaredFields;
import dev.redflag.runtime.memory.Memory;
import dev.redflag.runtime.race.RaceRecord.LocationKind;
import dev.redflag.runtime.site.Site;
import dev.redflag.runtime.thread.ThreadState;
import dev.redflag.runtime.thread.Threads;
import java.lang.ref.WeakReference;
import java.lang.reflect.Modifier;

/** A site with a hook, which finds out what location an access there is to. */
public final class ArmedSite {
  /** Where it is. */
  public final Site site;

  /** Its number among {@code Sites}, by which races are told apart. */
  public final int number;

  /** Whether it writes. */
  public final boolean write;

  private final boolean element;
  private final boolean superCall;
  private final boolean runsStream;

  /** For a call, its number in the table of JDK states, once it has executed. */
  private int method;

  /** What the field was last found to be; replaced where another class of that name comes by. */
  private volatile WeakReference<Bound> bound; // It must not keep the class alive.

  private volatile String safe;

  /** A field as found in a class. All final: it is published by a race of our own. */
  private static final class Bound {
    final Class<?> named;
    final Class<?> declaring;
    final Object statics;
    final long offset;
    final String variable;

    /** Why it cannot race, as the end of a sentence; else null. */
    final String safe;

    Bound(
        Class<?> named,
        Class<?> declaring,
        Object statics,
        long offset,
        String variable,
        String safe) {
      this.declaring = declaring;
      this.named = named;
      this.statics = statics;
      this.offset = offset;
      this.variable = variable;
      this.safe = safe;
    }
  }

  /**
   * @param site where it is
   * @param number the site's number among {@code Sites}
   * @param write whether it writes
   */
  public ArmedSite(Site site, int number, boolean write) {
    this(site, number, write, false);
  }

  /** Creates a site that may be a {@code super} call, which bypasses the receiver's overrides. */
  public ArmedSite(Site site, int number, boolean write, boolean superCall) {
    this.superCall = superCall;
    this.site = site;
    this.number = number;
    this.write = write;
    this.element = site.field() == null;
    this.runsStream = !element && site.fieldOwner().startsWith("java.util.stream.");
  }

  /** Returns true if the hook that passes this index stands before a call. */
  public boolean isCall(int index) {
    return !element && index <= CallPlaces.INDEX;
  }

  /**
   * The location of an access that is about to be made here; null where it will fail, where it
   * cannot race, or where the field cannot be found.
   *
   * @param base as of {@link SiteProbe#read}
   * @param index as of {@link SiteProbe#read}
   */
  public Place place(Object base, int index) {
    if (base == null) {
      return null;
    }
    if (isCall(index)) {
      if (index != CallPlaces.INDEX) {
        return CallPlaces.ofArgument(base, index);
      } else if (runsStream) {
        return CallPlaces.ofStream(base);
      } else if (method == 0) {
        method = StateTable.numberOf(site.field(), site.descriptor());
      }
      StateEffect effect =
          superCall ? effectOfSuperCall(base) : ClassEffects.effectOn(base, method);
      return CallPlaces.of(base, method, effect);
    }
    if (element) {
      return index < 0 || index >= java.lang.reflect.Array.getLength(base)
          ? null
          : new Place(
              base,
              index,
              base.getClass().getComponentType().descriptorString().charAt(0),
              LocationKind.ARRAY,
              base.getClass().getTypeName(),
              index,
              true);
    }
    Bound b = bound == null ? null : bound.get();
    if (b == null || !(site.isStatic() ? b.named == base : b.named.isInstance(base))) {
      b = site.isStatic() ? bind((Class<?>) base) : bindInstance(base);
      bound = new WeakReference<>(b);
      safe = b.safe;
    }
    if (b.safe != null) {
      return null;
    }
    boolean initialized = !site.isStatic() || !Memory.U.shouldBeInitialized(b.declaring);
    if (!initialized && Initializers.isRunning()) {
      return null; // every other thread's access waits until the class is initialized
    }
    return new Place(
        site.isStatic() ? b.statics : base,
        b.offset,
        site.descriptor().charAt(0),
        site.isStatic() ? LocationKind.STATIC : LocationKind.FIELD,
        b.variable,
        -1,
        initialized);
  }

  /**
   * Why accesses here cannot race, as the end of a sentence; null where they can, or where none was
   * made yet.
   */
  public String safe() {
    return safe;
  }

  /** In a {@link Sandbox}, the thread is inside the runtime, where no call resolves. */
  private StateEffect effectOfSuperCall(Object base) {
    CallEffect known = SiteEffects.cached(base, method | StateTable.EXACT, number);
    if (known != null) {
      return known.effect();
    }
    ThreadState t = Threads.current();
    boolean outer = t.inRuntime;
    t.inRuntime = false;
    try {
      return SiteEffects.find(t, base, method | StateTable.EXACT, number).effect();
    } finally {
      t.inRuntime = outer;
    }
  }

  private Bound bindInstance(Object base) {
    Class<?> named = DeclaredFields.ownerNamed(base.getClass(), site.fieldOwner());
    return named == null ? unknown(base.getClass()) : bind(named);
  }

  private Bound bind(Class<?> named) {
    ResolvedMember field = ResolvedMember.field(named, site.field(), site.descriptor());
    return (field == null || Modifier.isStatic(field.modifiers()) != site.isStatic())
        ? unknown(named)
        : bound(named, field);
  }

  private static Bound unknown(Class<?> named) {
    return new Bound(named, named, null, -1, null, "its field cannot be found");
  }

  private Bound bound(Class<?> named, ResolvedMember field) {
    int modifiers = field.modifiers();
    Class<?> declaring = field.declaringClass();
    String variable = declaring.getName().concat(".").concat(site.field());
    String safe =
        Modifier.isVolatile(modifiers)
            ? variable.concat(" is volatile")
            : Modifier.isFinal(modifiers) ? variable.concat(" is final") : null;
    return new Bound(
        named, declaring, site.isStatic() ? declaring : null, field.offset(), variable, safe);
  }
}
