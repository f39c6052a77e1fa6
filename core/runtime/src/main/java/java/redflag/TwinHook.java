package java.redflag;

import dev.redflag.runtime.mode.twins.TwinEvents;
import dev.redflag.runtime.mode.twins.TwinSites;
import jdk.internal.vm.annotation.DontInline;
import jdk.internal.vm.annotation.ForceInline;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** What instrumented code calls so that tests can run as twins. */
@NullMarked
public final class TwinHook {

  private static volatile @Nullable TwinEvents events;

  private TwinHook() {}

  /** Sets the receiver of all calls. */
  public static void install(TwinEvents receiver) {
    events = receiver;
  }

  /** See {@link TwinEvents#onMeetingSite}. */
  @ForceInline
  public static void meet(int site) {
    if (TwinSites.isOpen(site)) {
      meetSlowly(site);
    }
  }

  @DontInline
  private static void meetSlowly(int site) {
    installed().onMeetingSite(site);
  }

  /** See {@link TwinEvents#onStaticUpdate}. */
  public static void update(int site) {
    if (TwinSites.isOpen(site)) {
      installed().onStaticUpdate(site);
    }
  }

  /** See {@link TwinEvents#onUse}. */
  @ForceInline
  public static void use(Object instance, int site) {
    if (TwinSites.isOpen(site)) {
      useSlowly(instance, site);
    }
  }

  @DontInline
  private static void useSlowly(Object instance, int site) {
    installed().onUse(instance, site);
  }

  /** See {@link TwinEvents#onObtain}. */
  @DontInline
  public static @Nullable Object obtain(@Nullable Object object, int site, boolean isQuery) {
    return (object == null || object.getClass().getClassLoader() == null)
        ? object
        : installed().onObtain(object, site, isQuery);
  }

  /** See {@link TwinEvents#onEntry}. */
  @ForceInline
  public static void enter(int site) {
    if (TwinSites.isOpen(site)) {
      enterSlowly(site);
    }
  }

  @DontInline
  private static void enterSlowly(int site) {
    installed().onEntry(site);
  }

  /** See {@link TwinEvents#onFixture}. */
  public static void fixture(@Nullable Object object, String creator) {
    if (object != null) {
      installed().onFixture(object, creator);
    }
  }

  /** See {@link TwinEvents#onSingleton}. */
  public static void singleton(@Nullable Object object) {
    if (object != null) {
      installed().onSingleton(object);
    }
  }

  /** See {@link TwinEvents#onInterceptor}. */
  public static void interceptor(@Nullable Object object) {
    if (object != null) {
      installed().onInterceptor(object);
    }
  }

  /** See {@link TwinEvents#onMock}. */
  public static void mock(@Nullable Object object, Object settings) {
    if (object != null) {
      installed().onMock(object, settings);
    }
  }

  /** See {@link TwinEvents#onHandler}. */
  public static void handler(Object handler, Object settings) {
    installed().onHandler(handler, settings);
  }

  /** See {@link TwinEvents#ownHandler}. */
  public static Object ownHandler(Object handler, Object settings, @Nullable Object invocation) {
    return installed().ownHandler(handler, settings, invocation);
  }

  /** See {@link TwinEvents#ownMock}. */
  public static @Nullable Object ownMock(@Nullable Object object) {
    return object == null ? null : installed().ownMock(object);
  }

  private static TwinEvents installed() {
    TwinEvents receiver = events;
    if (receiver == null) {
      throw new IllegalStateException("twins are not set up");
    }
    return receiver;
  }
}
