package dev.redflag.predict.runtime.hook;

import org.jspecify.annotations.NullMarked;

/** Holds the call listener of this JVM. */
@NullMarked
public final class CallListeners {
  private static volatile CallListener installed = new CallListener() {};

  private CallListeners() {}

  /** Installs the listener. This must precede the initialization of {@link ScheduleHooks}. */
  public static void install(CallListener listener) {
    installed = listener;
  }

  /** Returns the installed listener. */
  public static CallListener installed() {
    return installed;
  }
}
