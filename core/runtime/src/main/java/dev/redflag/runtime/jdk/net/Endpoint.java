package dev.redflag.runtime.jdk.net;

import dev.redflag.runtime.shadow.IdentityEntry;
import dev.redflag.runtime.shadow.IdentityTable;
import dev.redflag.runtime.shadow.Sweeper;
import dev.redflag.runtime.sync.SyncObject;
import org.jspecify.annotations.Nullable;

/** The shadow of a socket or socket channel. It does not keep the socket alive. */
final class Endpoint extends IdentityEntry {
  private static final int WEIGHT = 512;
  private static final Table TABLE = new Table();

  /** A socket's view of its connection. */
  record Link(int key, Direction out, Direction in) {}

  /** Null until both ports are known. Written under the lock of Connections. */
  volatile @Nullable Link link;

  /** Released before the socket began to connect. Guarded by Connections. */
  @Nullable SyncObject connect;

  /** The port that the socket connects to. Guarded by Connections. */
  int target;

  private Endpoint(Object socket, int hash) {
    super(socket, hash);
  }

  static Endpoint of(Object socket) {
    return TABLE.get(socket);
  }

  @Override
  public long weight() {
    return WEIGHT;
  }

  private static final class Table extends IdentityTable<Endpoint> {
    Table() {
      Sweeper.add(this);
    }

    @Override
    protected Endpoint create(Object referent, int hash) {
      grew(WEIGHT);
      return new Endpoint(referent, hash);
    }
  }
}
