package dev.redflag.repeat.patch;

/** What a patched method is about to do. Each constant says where the call has its subject. */
public enum Event {
  /** Opens, creates, moves or deletes a file. The listener may replace the paths of the call. */
  FILE,
  /** Opens a database in native code. The first string names it. */
  DATABASE,
  /** Passes the first string to a native database as SQL. */
  SQL,
  /** Changes the receiver, a node of {@code java.util.prefs}. */
  PREFERENCES,
  /** Sets entries of the receiver, which may be the system properties. */
  PROPERTY,
  /** Opens a stream to the first address. */
  CONNECT,
  /** Writes to the receiver's open connection. */
  WRITE,
  /** Sends a datagram to the first address, or else to the receiver's peer. */
  SEND,
  /** Makes the receiver accept TCP connections. */
  LISTEN,
  /** Binds the receiver to a UDP port, or a socket to the first path. */
  BIND,
  /** Asks the receiver, a container of Testcontainers, for one of its ports. */
  CONTAINER,
  /** Creates a container, as the receiver describes it. The container may write to its mounts. */
  MOUNTS,
  /** Starts or signals the receiver's process. */
  PROCESS,
  /** Loads a native library, on behalf of the first class if the call has one. */
  LIBRARY,
  /** Looks up the native function that the first string names. */
  SYMBOL
}
