package dev.redflag.predict.runtime.race;

import dev.redflag.runtime.sync.SyncObject;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** What prediction keeps of one lock. */
@NullMarked
public final class LockHistory {
  final SyncObject sync;

  /** All releases. A section that cannot be reordered depends on them. */
  final Edge releases = new Edge();

  /** The releases that every later section depends on. */
  final Edge fixedReleases = new Edge();

  /** The latest exclusive section. Guarded by the lock of the {@link SectionWindow}. */
  @Nullable Section last;

  public LockHistory(SyncObject sync) {
    this.sync = sync;
  }
}
