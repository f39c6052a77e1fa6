package dev.redflag.explore.runtime.schedule;

/** Unwinds a thread whose schedule is over. */
public final class ScheduleAborted extends Error {
  private static final long serialVersionUID = 1;

  public ScheduleAborted() {
    super("Redflag has ended this schedule", null, false, false);
  }
}
