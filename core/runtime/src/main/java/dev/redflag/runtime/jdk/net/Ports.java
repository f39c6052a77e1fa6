package dev.redflag.runtime.jdk.net;

import dev.redflag.runtime.memory.Memory;
import org.jspecify.annotations.Nullable;

/**
 * Reads the port numbers from the fields of the JDK's socket implementations. The accessor methods
 * take locks, and some throw once the socket is closed.
 */
final class Ports {
  /** The port of a socket that is not bound or not connected. */
  static final int NONE = 0;

  private static final String INET_ADDRESS = "java.net.InetSocketAddress";
  private static final String SOCKET = "java.net.SocketImpl";
  private static final String CHANNEL = "sun.nio.ch.SocketChannelImpl";
  private static final String ASYNCHRONOUS = "sun.nio.ch.AsynchronousSocketChannelImpl";

  private Ports() {}

  static int local(Object socket) {
    return read(socket, "localport", "localAddress");
  }

  static int remote(Object socket) {
    return read(socket, "port", "remoteAddress");
  }

  /** Whether a channel has an address without a port, that is, of the Unix domain. */
  static boolean isUnixDomain(Object socket) {
    Object address = address(socket, "remoteAddress");
    return address != null && superclassNamed(address, INET_ADDRESS) == null;
  }

  static int of(@Nullable Object address) {
    Class<?> type = address == null ? null : superclassNamed(address, INET_ADDRESS);
    if (type == null) {
      return NONE;
    }
    Object holder = Memory.U.getReference(address, Memory.offset(type, "holder"));
    return Memory.U.getInt(holder, Memory.offset(holder.getClass(), "port"));
  }

  private static int read(Object socket, String portField, String addressField) {
    Class<?> type = superclassNamed(socket, SOCKET);
    return type != null
        ? Memory.U.getInt(socket, Memory.offset(type, portField))
        : of(address(socket, addressField));
  }

  private static @Nullable Object address(Object socket, String field) {
    Class<?> type = superclassNamed(socket, CHANNEL);
    if (type == null) {
      type = superclassNamed(socket, ASYNCHRONOUS);
    }
    if (type == null) {
      return nettyAddress(socket, field.equals("localAddress") ? "local" : "remote");
    }
    return Memory.U.getReferenceVolatile(socket, Memory.offset(type, field));
  }

  /** Reads an address of a channel of Netty's native transports, in whatever package it is. */
  private static @Nullable Object nettyAddress(Object channel, String field) {
    for (Class<?> type = channel.getClass(); type != null; type = type.getSuperclass()) {
      String name = type.getName();
      if (name.endsWith(".AbstractEpollChannel") || name.endsWith(".AbstractKQueueChannel")) {
        return Memory.U.getReferenceVolatile(channel, Memory.offset(type, field));
      }
    }
    return null;
  }

  /** Compares names, so that a program without sockets never loads these classes. */
  private static @Nullable Class<?> superclassNamed(Object object, String name) {
    Class<?> type = object.getClass();
    while (type != null && !type.getName().equals(name)) {
      type = type.getSuperclass();
    }
    return type;
  }
}
