package java.redflag;

import dev.redflag.runtime.mode.rows.RowEvents;
import dev.redflag.runtime.mode.twins.TwinSites;
import java.lang.reflect.Method;
import jdk.internal.vm.annotation.ForceInline;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** What instrumented code calls so that calls can be rehearsed on a database. */
@NullMarked
public final class RowHook {
  /** The result of {@link #intercept} that lets a method run. */
  public static final Object PROCEED = new Object();

  private static volatile @Nullable RowEvents events;

  private RowHook() {}

  /** Sets the receiver of all calls. */
  public static void install(RowEvents receiver) {
    events = receiver;
  }

  /** See {@link RowEvents#beforeCall}. Each site reports its first call in a test. */
  @ForceInline
  public static void beforeCall(
      @Nullable Object receiver,
      Class<?> owner,
      String signature,
      @Nullable Object[] arguments,
      int site) {
    RowEvents to = TwinSites.isOpen(site) ? events : null;
    if (to != null) {
      to.beforeCall(receiver, owner, signature, arguments, site);
    }
  }

  /** See {@link RowEvents#beforeHandler}. */
  public static void beforeHandler(Object handlerMethod, @Nullable Object[] arguments) {
    RowEvents to = events;
    if (to != null) {
      to.beforeHandler(handlerMethod, arguments);
    }
  }

  /** See {@link RowEvents#beforeResource}. */
  public static void beforeResource(
      Method method, @Nullable Object resource, @Nullable Object @Nullable [] arguments) {
    RowEvents to = events;
    if (to != null) {
      to.beforeResource(method, resource, arguments == null ? new Object[0] : arguments);
    }
  }

  /** See {@link RowEvents#beforeUse}. */
  public static @Nullable Object beforeUse(
      @Nullable Object target, String method, @Nullable Object user) {
    RowEvents to = events;
    return to == null ? target : to.beforeUse(target, method, user);
  }

  /** See {@link RowEvents#beforeStore}. */
  public static void beforeStore(@Nullable Object holder, String field) {
    RowEvents to = events;
    if (to != null && holder != null) {
      to.beforeStore(holder, field);
    }
  }

  /** See {@link RowEvents#beforeCaching}. */
  public static void beforeCaching(@Nullable Object cache, @Nullable Object key) {
    RowEvents to = events;
    if (to != null && cache != null && key != null) {
      to.beforeCaching(cache, key);
    }
  }

  /** See {@link RowEvents#intercept}. */
  public static @Nullable Object intercept(
      Object receiver, String signature, @Nullable Object[] arguments) throws Exception {
    RowEvents to = events;
    return to == null ? PROCEED : to.intercept(receiver, signature, arguments);
  }
}
