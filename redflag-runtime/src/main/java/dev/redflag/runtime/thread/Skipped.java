package dev.redflag.runtime.thread;

import org.jspecify.annotations.NullMarked;

/** The code in which a thread skips the locations that have no history, from least to most. */
@NullMarked
public enum Skipped {
  /** Every access is checked. */
  NOTHING,

  /** Only the project's code is checked, because another thread may wake by itself. */
  DEPENDENCIES,

  /** No other thread will run until this one wakes it. */
  EVERYTHING
}
