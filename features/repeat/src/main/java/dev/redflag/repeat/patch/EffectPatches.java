package dev.redflag.repeat.patch;

import dev.redflag.runtime.thread.Prefixes;
import java.io.File;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.lang.instrument.UnmodifiableClassException;
import java.security.ProtectionDomain;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Lists the methods through which an effect leaves the JVM, and adds the guard's hook to them. */
public final class EffectPatches implements ClassFileTransformer {
  /**
   * The methods of a class that all others call.
   *
   * @param type its name, or the end of that name in a library that others relocate
   * @param methods the starts of their names and descriptors
   */
  record Place(Event event, String type, Prefixes methods) {}

  private static final String NIO = "sun/nio/ch/";
  private static final String FS = "sun/nio/fs/";
  private static final String NETTY = "netty/channel/";

  /** Every JDK has these classes, except those of another operating system. */
  private static final List<Place> JDK =
      List.of(
          at(Event.FILE, "java/io/File", "delete", "renameTo(", "mkdir(", "create", "set"),
          at(Event.FILE, "java/io/FileOutputStream", "open("),
          at(Event.FILE, "java/io/RandomAccessFile", "open("),
          at(Event.FILE, FS + "AbstractFileSystemProvider", "delete"),
          ofProvider(FS + "UnixFileSystemProvider"),
          ofProvider(FS + "WindowsFileSystemProvider"),
          at(Event.FILE, FS + "UnixSecureDirectoryStream", "delete", "move(", "newByteChannel("),
          at(Event.FILE, FS + "UnixFileAttributeViews$Basic", "setTimes("),
          at(Event.FILE, FS + "UnixFileAttributeViews$Posix", "setMode(", "setOwners("),
          at(Event.CONNECT, NIO + "NioSocketImpl", "connect(Ljava/net/SocketAddress;"),
          at(Event.CONNECT, NIO + "SocketChannelImpl", "connect(", "blockingConnect("),
          at(Event.CONNECT, NIO + "AsynchronousSocketChannelImpl", "connect("),
          at(Event.WRITE, NIO + "NioSocketImpl", "write("),
          at(Event.WRITE, NIO + "SocketChannelImpl", "write(", "blockingWriteFully("),
          at(Event.WRITE, NIO + "AsynchronousSocketChannelImpl", "write("),
          at(Event.SEND, NIO + "DatagramChannelImpl", "send(", "write("),
          at(Event.LISTEN, "java/net/ServerSocket", "bind("),
          at(Event.LISTEN, NIO + "ServerSocketChannelImpl", "netBind("),
          at(Event.LISTEN, NIO + "AsynchronousServerSocketChannelImpl", "bind("),
          at(Event.BIND, NIO + "DatagramChannelImpl", "bindInternal("),
          at(Event.BIND, NIO + "UnixDomainSockets", "bind("),
          at(Event.PROPERTY, "java/util/Properties", "put(", "putAll(", "putIfAbsent("),
          at(Event.PROCESS, "java/lang/ProcessBuilder", "start(["),
          at(Event.PROCESS, "java/lang/ProcessHandleImpl", "destroyProcess("),
          at(
              Event.LIBRARY,
              "jdk/internal/loader/NativeLibraries",
              "loadLibrary(Ljava/lang/Class;Ljava/lang/String;Z"));

  /** These classes are patched if they are loaded. */
  private static final List<Place> OPTIONAL =
      List.of(
          at(Event.FILE, FS + "UnixUserDefinedFileAttributeView", "write(", "delete("),
          at(Event.FILE, FS + "LinuxDosFileAttributeView", "updateDosAttribute("),
          at(Event.FILE, FS + "WindowsUserDefinedFileAttributeView", "write(", "delete("),
          at(Event.FILE, FS + "WindowsFileAttributeViews$Basic", "setTimes("),
          at(Event.FILE, FS + "WindowsFileAttributeViews$Dos", "updateAttributes("),
          at(Event.FILE, FS + "WindowsAclFileAttributeView", "setAcl(", "setOwner("),
          at(Event.PREFERENCES, "java/util/prefs/AbstractPreferences", "put(", "remove"),
          at(Event.LIBRARY, "java/lang/foreign/SymbolLookup", "libraryLookup("),
          at(Event.SYMBOL, "jdk/internal/foreign/SystemLookup", "find("),
          at(Event.SYMBOL, "com/sun/jna/NativeLibrary", "getSymbolAddress("),
          at(Event.CONNECT, NETTY + "unix/Socket", "connect("),
          at(Event.CONNECT, NETTY + "uring/AbstractIoUringChannel$AbstractUringUnsafe", "connect("),
          at(Event.SEND, NETTY + "unix/Socket", "sendTo"),
          at(Event.SEND, NETTY + "epoll/NativeDatagramPacketArray$NativeDatagramPacket", "init("),
          at(
              Event.SEND,
              NETTY + "uring/IoUringDatagramChannel$IoUringDatagramChannelUnsafe",
              "scheduleSendmsg("),
          at(Event.LISTEN, NETTY + "unix/Socket", "listen("),
          at(Event.BIND, NETTY + "unix/Socket", "bind("),
          at(Event.CONTAINER, "org/testcontainers/containers/ContainerState", "getMappedPort("),
          at(
              Event.MOUNTS,
              "org/testcontainers/shaded/com/github/dockerjava/core/command/CreateContainerCmdImpl",
              "exec("),
          at(Event.DATABASE, "org/sqlite/core/DB", "open("),
          at(Event.DATABASE, "org/sqlite/core/NativeDB", "backup("),
          at(Event.SQL, "org/sqlite/core/NativeDB", "prepare(", "_exec("),
          at(Event.DATABASE, "org/duckdb/DuckDBConnection", "newConnection("),
          at(Event.SQL, "org/duckdb/DuckDBPreparedStatement", "prepare("),
          at(Event.DATABASE, "org/rocksdb/RocksDB", "open(", "destroyDB("),
          at(Event.DATABASE, "org/rocksdb/TransactionDB", "open("),
          at(Event.DATABASE, "org/rocksdb/OptimisticTransactionDB", "open("),
          at(Event.DATABASE, "org/rocksdb/TtlDB", "open("),
          at(Event.DATABASE, "org/rocksdb/SstFileWriter", "open("),
          at(Event.DATABASE, "org/rocksdb/Checkpoint", "createCheckpoint("),
          at(Event.DATABASE, "org/rocksdb/BackupEngineOptions", "<init>("),
          at(Event.DATABASE, "org/rocksdb/BackupEngine", "restoreDb"));

  private EffectPatches() {}

  private static Place at(Event event, String type, String... methods) {
    return new Place(event, type, Prefixes.of(methods));
  }

  /** {@code Files} and the channels only call these, and a program may call them directly. */
  private static Place ofProvider(String type) {
    return at(
        Event.FILE,
        type,
        "newByteChannel(",
        "newFileChannel(",
        "newAsynchronousFileChannel(",
        "move(",
        "copy(",
        "create");
  }

  /** Patches the JDK now, because the JVM shows no transformer what another one loads. */
  public static void install(Instrumentation instrumentation) {
    String otherSystem = File.separatorChar == '/' ? "/Windows" : "/Unix";
    try {
      List<Class<?>> classes = new ArrayList<>();
      for (Place place : JDK) {
        if (!place.type.startsWith(FS) || !place.type.contains(otherSystem)) {
          classes.add(Class.forName(place.type.replace('/', '.'), false, null));
        }
      }
      Class.forName(CallPatch.class.getName());
      instrumentation.addTransformer(new EffectPatches(), true);
      instrumentation.retransformClasses(classes.stream().distinct().toArray(Class<?>[]::new));
    } catch (ClassNotFoundException | UnmodifiableClassException e) {
      throw new IllegalStateException("the sockets and files of this JDK cannot be watched", e);
    }
  }

  @Override
  public byte @Nullable [] transform(
      @Nullable ClassLoader loader,
      @Nullable String name,
      @Nullable Class<?> redefined,
      @Nullable ProtectionDomain domain,
      byte[] bytes) {
    List<Place> places = new ArrayList<>();
    for (List<Place> table : List.of(JDK, OPTIONAL)) {
      for (Place place : table) {
        if (name != null
            && (place.type.startsWith(NETTY)
                ? name.endsWith(place.type)
                : name.equals(place.type))) {
          places.add(place);
        }
      }
    }
    return places.isEmpty() ? null : CallPatch.apply(places, bytes);
  }
}
