package dev.redflag.runtime.jdk.net;

import dev.redflag.runtime.sync.SyncObject;
import dev.redflag.runtime.thread.TestCase;
import org.jspecify.annotations.Nullable;

/** One direction of a connection: what one socket publishes to its peer. */
final class Direction {
  /** Released before each write. */
  final SyncObject data = labelled();

  /** Released before the output is shut down or the socket is closed. */
  final SyncObject end = labelled();

  /** Released before the sender connected; null for an accepted socket. Guarded by Connections. */
  @Nullable SyncObject connect;

  /** The test that the last sending thread worked for. */
  volatile @Nullable TestCase senderTest;

  /** Whether a socket sends in this direction. Guarded by Connections. */
  boolean hasSender;

  /** Whether that socket has been closed. Guarded by Connections. */
  boolean closed;

  static SyncObject labelled() {
    SyncObject sync = new SyncObject();
    sync.label = "a socket connection";
    return sync;
  }
}
