package dev.redflag.repeat.guard;

import dev.redflag.agent.tests.Reflective;
import dev.redflag.repeat.guard.Rule.Action;
import dev.redflag.repeat.guard.Rule.Ruling;
import dev.redflag.repeat.patch.Event;
import dev.redflag.text.Secrets;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.SocketImpl;
import java.net.UnixDomainSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SecureDirectoryStream;
import java.nio.file.attribute.FileAttributeView;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import jdk.internal.misc.Unsafe;
import org.jspecify.annotations.Nullable;

/**
 * Asks the {@link Rule} about the calls that the patches report, and prepares those that it allows.
 * Safe for use by several threads, which have the detector's hooks off.
 */
final class Calls {
  private final Rule rule;
  private final boolean isRepeating;

  /** Null unless a launcher restores the files. */
  private final @Nullable Undo undo;

  private final @Nullable Path directory;

  private final Set<Path> diverted = ConcurrentHashMap.newKeySet();

  /** The peers of the ordinary run that a repetition could not reach. A later test may use them. */
  private final Map<Object, Ruling> foreignPeers = new ConcurrentHashMap<>();

  /** Takes the private directory of the JVM's run, if it has one. */
  Calls(Rule rule, boolean isRepeating, @Nullable Path directory) {
    this.rule = rule;
    this.isRepeating = isRepeating;
    this.undo = (isRepeating && directory != null) ? new Undo(directory) : null;
    this.directory = directory;
  }

  /** Judges a call, given its receiver and arguments. */
  Ruling judge(Event event, String method, @Nullable Object[] call) throws IOException {
    Object receiver = call[0];
    return switch (event) {
      case FILE -> divert(ofFiles(FileChange.of(method, call)), method, call);
      case DATABASE -> {
        // SQLite's backup names its schema first.
        int name =
            method.equals("backup") ? 2 : Arrays.asList(call).indexOf(first(call, String.class));
        yield (name >= 0 && call[name] instanceof String text)
            ? ofDatabases(List.of(text), true, "")
            : Ruling.ALLOW;
      }
      case SQL -> {
        NativeSql sql = NativeSql.of(String.valueOf(first(call, String.class)));
        yield ofDatabases(
            sql.files(),
            sql.isComplete(),
            Objects.requireNonNull(receiver).getClass().getPackageName());
      }
      case PREFERENCES -> ofPreferences(Objects.requireNonNull(receiver));
      case PROPERTY -> onProperty(call);
      case CONNECT -> ofConnection(peerIn(call));
      case WRITE ->
          foreignPeers.isEmpty() ? Ruling.ALLOW : ofWrite(peerOf(Objects.requireNonNull(receiver)));
      case SEND -> {
        Object peer = peerIn(call);
        yield ofPeer("udp", peer == null ? peerOf(Objects.requireNonNull(receiver)) : peer);
      }
      case LISTEN, BIND -> onBind(event == Event.LISTEN ? "tcp" : "udp", call);
      case CONTAINER ->
          rule.servers().tryAddContainer(Objects.requireNonNull(receiver))
              ? Ruling.ALLOW
              : rule.ofReusedContainer();
      case MOUNTS -> ofMounts(Containers.writableMounts(Objects.requireNonNull(receiver)));
      case PROCESS ->
          receiver instanceof ProcessBuilder builder
              ? rule.ofStart(builder)
              : rule.ofSignal((ProcessHandle) Objects.requireNonNull(receiver));
      case LIBRARY, SYMBOL -> {
        Class<?> loading = first(call, Class.class);
        String user = loading == null ? NativeCode.user() : loading.getName();
        yield rule.ofNative(
            user,
            NativeCode.isKnown(user)
                || (event == Event.SYMBOL
                    && NativeCode.isKnownFunction(String.valueOf(first(call, String.class)))));
      }
    };
  }

  private static <T> @Nullable T first(@Nullable Object[] call, Class<T> type) {
    return Arrays.stream(call).filter(type::isInstance).map(type::cast).findFirst().orElse(null);
  }

  /** Judges the changes of one call together. The strictest ruling applies. */
  private Ruling ofFiles(List<FileChange> changes) throws IOException {
    List<FileChange> undone = new ArrayList<>();
    Ruling strictest = Ruling.ALLOW;
    for (FileChange change : changes) {
      if (!isRepeating && strictest.effect() == null) {
        rule.files().learn(change);
      }
      Ruling ruling = rule.ofFile(change);
      if (ruling.action() == Action.UNDO) {
        undone.add(change);
      }
      strictest = ruling.action().compareTo(strictest.action()) > 0 ? ruling : strictest;
    }
    if (!isRepeating && strictest.effect() != null) {
      for (FileChange change : changes) {
        rule.files().addUsers(change);
      }
    } else if (isRepeating && strictest.action().compareTo(Action.UNDO) <= 0) {
      for (FileChange change : changes) {
        if (undo != null && undone.contains(change)) {
          undo.save(change);
        }
        if (!FileChange.exists(change.path()) && !change.changesNothing()) {
          rule.files().addOwn(change.path());
        }
      }
    }
    return strictest;
  }

  /** Replaces the paths of a logger's call, if the ruling says so and the patch can. */
  private Ruling divert(Ruling ruling, String method, @Nullable Object[] call) throws IOException {
    if (ruling.action() != Action.DIVERT || !isRepeating) {
      return ruling;
    } else if (directory == null
        || method.equals("createTempFile")
        || call[0] instanceof FileAttributeView
        || call[0] instanceof SecureDirectoryStream<?>) {
      return Ruling.FAIL;
    }
    for (int i = 0; i < call.length; i++) {
      Object name = call[i];
      Path real = FileChange.targetOf(name);
      if (real != null) {
        Path copy =
            directory
                .resolve("logs")
                .resolve(Objects.requireNonNull(real.getRoot()).relativize(real));
        Files.createDirectories(copy.resolveSibling("."));
        if (diverted.add(real) && Files.isRegularFile(real)) {
          Files.write(copy, new byte[0]); // The logger sees the real file, and may rotate it.
        }
        call[i] =
            name instanceof File ? copy.toFile() : name instanceof Path ? copy : copy.toString();
      }
    }
    return Ruling.ALLOW;
  }

  /** Judges the files that native code writes. A name with a scheme stands for a server. */
  private Ruling ofDatabases(List<String> names, boolean isComplete, String library)
      throws IOException {
    if (!isComplete
        || names.stream()
            .anyMatch(name -> name.matches("(jdbc:duckdb:)?(?!file:|jdbc:)\\w\\w+:.*"))) {
      return rule.ofNative(library.isEmpty() ? NativeCode.user() : library, false);
    }
    Ruling ruling =
        ofFiles(names.stream().flatMap(name -> FileChange.ofDatabase(name).stream()).toList());
    return ruling.action() == Action.DIVERT ? Ruling.FAIL : ruling;
  }

  /** A named volume outlives the build, as a reused container does. */
  private Ruling ofMounts(List<String> sources) throws IOException {
    List<FileChange> changes = new ArrayList<>();
    for (String source : sources) {
      if (new File(source).isAbsolute()) {
        changes.add(new FileChange(FileChange.Kind.WRITE, FileChange.real(Path.of(source)), true));
      } else if (rule.ofReusedContainer().effect() != null) {
        return rule.ofReusedContainer();
      }
    }
    return ofFiles(changes);
  }

  /** A node keeps a change in memory for some time, so its file is judged at once. */
  private Ruling ofPreferences(Object node) throws IOException {
    String type = node.getClass().getName();
    Path file = FileChange.targetOf(Reflective.field(node, "prefsFile"));
    if (file != null) {
      return ofFiles(List.of(new FileChange(FileChange.Kind.WRITE, file, false)));
    }
    return rule.ofNative(type, !type.startsWith("java.util.prefs.")); // It is the system's store.
  }

  /** A test may print a secret property, and clear it before anything is written. */
  @SuppressWarnings("ReferenceEquality")
  private Ruling onProperty(@Nullable Object[] call) throws IOException {
    if (call[0] == System.getProperties()) {
      Secrets added =
          Secrets.remember(
              call[1] instanceof Map<?, ?> all ? all : Collections.singletonMap(call[1], call[2]));
      if (isRepeating && directory != null) {
        added.shareIn(directory);
      }
    }
    return Ruling.ALLOW;
  }

  private Ruling ofConnection(@Nullable Object peer) throws IOException {
    Ruling ruling = ofPeer("tcp", peer);
    if (peer == null || isRepeating) {
      return ruling;
    } else if (ruling.effect() != null && Caller.ofCurrentThread() != Caller.RUNNER) {
      foreignPeers.put(peer, ruling);
    } else if (ruling.action() == Action.FAIL && Caller.ofCurrentThread() == Caller.OTHER) {
      // If a write follows, a firewall has forwarded the port.
      foreignPeers.put(peer, new Ruling(Action.REFUSE, Servers.effectOf((InetSocketAddress) peer)));
    } else {
      foreignPeers.remove(peer);
    }
    return ruling;
  }

  private Ruling ofWrite(@Nullable Object peer) {
    return peer == null ? Ruling.ALLOW : foreignPeers.getOrDefault(peer, Ruling.ALLOW);
  }

  private Ruling ofPeer(String protocol, @Nullable Object peer) throws IOException {
    if (peer instanceof InetSocketAddress address) {
      return rule.ofAddress(protocol, address);
    }
    return peer instanceof Path file
        ? rule.ofSocket(file, FileChange.exists(file) || isAbstract(file))
        : Ruling.ALLOW;
  }

  private Ruling onBind(String protocol, @Nullable Object[] call) throws IOException {
    Object receiver = call[0];
    if (peerIn(call) instanceof Path file) {
      rule.servers().addSocket(file);
      return isAbstract(file)
          ? Ruling.ALLOW
          : ofFiles(List.of(new FileChange(FileChange.Kind.CREATE, file, false)));
    } else if (receiver != null) {
      rule.servers().addSocket(protocol, receiver);
    }
    return Ruling.ALLOW;
  }

  /** Returns the first address of a call: that of a port, or the path of a Unix domain socket. */
  private static @Nullable Object peerIn(@Nullable Object[] call) {
    for (int i = 1; i < call.length; i++) {
      Object argument = call[i];
      if (argument instanceof InetAddress host && call[i + 1] instanceof Integer port) {
        return new InetSocketAddress(host, port);
      } else if (argument instanceof SocketAddress
          || argument instanceof Path
          || argument instanceof byte[]) {
        return normalize(argument);
      }
    }
    return null;
  }

  private static @Nullable Object peerOf(Object socket) {
    if (socket instanceof SocketImpl
        && Reflective.field(socket, "address") instanceof InetAddress host) {
      Unsafe unsafe = Unsafe.getUnsafe();
      return new InetSocketAddress(
          host, unsafe.getInt(socket, unsafe.objectFieldOffset(SocketImpl.class, "port")));
    }
    return normalize(Reflective.field(socket, "remoteAddress"));
  }

  private static @Nullable Object normalize(@Nullable Object address) {
    if (address == null || address instanceof InetSocketAddress) {
      return address;
    } else if (address instanceof UnixDomainSocketAddress socket) {
      return FileChange.real(socket.getPath());
    }
    // Netty has a class of its own, which prints its path. An abstract socket has no file.
    String name =
        address instanceof byte[] bytes
            ? new String(bytes, StandardCharsets.UTF_8)
            : address.toString();
    return FileChange.real(Path.of(name.replace('\0', '@')));
  }

  private static boolean isAbstract(Path socket) {
    return socket.toString().contains(File.separator + '@');
  }
}
