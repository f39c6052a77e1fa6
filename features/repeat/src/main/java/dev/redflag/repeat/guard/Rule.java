package dev.redflag.repeat.guard;

import dev.redflag.agent.options.TwinOptions;
import dev.redflag.repeat.record.Effect;
import dev.redflag.text.Glob;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What a repetition may do. The first item that applies decides.
 *
 * <ol>
 *   <li><b>What changes nothing is allowed,</b> such as deleting a file that does not exist, or
 *       writing to {@code /dev/null}.
 *   <li><b>What the user has named is allowed,</b> and is not undone. They know its contents.
 *   <li><b>The build's files may change, and are restored afterwards,</b> because a later step of
 *       the build may publish them. They are the files that a test has created, and those in the
 *       build's directory. A file of the user never becomes one of them, wherever a test moves it.
 *   <li><b>A new temporary file is allowed, and is removed afterwards.</b> It lies in a temporary
 *       directory, or where the ordinary run has both created and removed such a file. Anywhere
 *       else, another process may act on each new file.
 *   <li><b>A server of this JVM is allowed,</b> because this rule also judges what it does. So is a
 *       container that this JVM has created for its own lifetime. Each of its writable mounts
 *       counts as a change of those files. A server in another process may hold the user's data,
 *       even if the build has started it.
 *   <li><b>A connection to a port on which nothing listens fails,</b> as it would anyway. It is not
 *       attempted, because a firewall may forward that port.
 *   <li><b>A signal to a process that this JVM has started is allowed.</b>
 *   <li><b>Native code is allowed if its effects are known:</b> it has none, or it reports them to
 *       this rule. {@link NativeCode} has the list.
 *   <li><b>A few libraries keep their own affairs.</b> A logger writes to a private directory, so
 *       that it rotates nothing away. A report of usage fails, which its library ignores. A helper
 *       that only identifies the system, attaches to this JVM or manages the containers of item 5
 *       is allowed. {@link Caller} has the lists.
 *   <li><b>Everything else is refused,</b> and its test is left out.
 * </ol>
 *
 * <p>The ordinary run asks the same questions in order to predict the answers, and obeys none.
 */
record Rule(TwinOptions consent, BuildFiles files, Servers servers) {
  /** What a repetition does with a call, from the mildest. */
  enum Action {
    ALLOW,
    /** The file is saved first, so that the change can be undone. */
    UNDO,
    /** The call goes to a private directory instead. */
    DIVERT,
    /** The call fails, and its test still counts. */
    FAIL,
    REFUSE
  }

  /** An action, with the effect if that is refused. */
  record Ruling(Action action, @Nullable Effect effect) {
    static final Ruling ALLOW = new Ruling(Action.ALLOW, null);
    static final Ruling UNDO = new Ruling(Action.UNDO, null);
    static final Ruling FAIL = new Ruling(Action.FAIL, null);
  }

  Ruling ofFile(FileChange change) {
    if (change.changesNothing()) {
      return Ruling.ALLOW; // 1
    } else if (files.isNamed(change.path())) {
      return Ruling.ALLOW; // 2
    } else if (files.isOfBuild(change)) {
      return Ruling.UNDO; // 3
    } else if (files.isNewTemporary(change.path())) {
      return Ruling.UNDO; // 4
    }
    Effect effect = new Effect(Effect.Kind.FILE, files.nameForConsent(change.path()).toString());
    return Caller.ofCurrentThread() == Caller.CONTAINERS
        ? new Ruling(Action.REFUSE, effect)
        : ofCaller(effect);
  }

  /** Judges a connection or a datagram, given {@code tcp} or {@code udp}. */
  Ruling ofAddress(String protocol, InetSocketAddress address) throws IOException {
    if (address.isUnresolved()) {
      return Ruling.ALLOW; // 1
    } else if (servers.isNamed(address)) {
      return Ruling.ALLOW; // 2
    } else if (servers.isOwn(protocol, address)) {
      return Ruling.ALLOW; // 5
    } else if (Servers.isClosed(protocol, address)) {
      return Ruling.FAIL; // 6
    } else if (servers.isOwn(protocol, address)) {
      return Ruling.ALLOW; // 5, if another thread has just bound the port
    }
    return ofCaller(Servers.effectOf(address));
  }

  /** Judges the use of a container that outlives the build, and whose ports vary. */
  Ruling ofReusedContainer() {
    return servers.isNamed(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
        ? Ruling.ALLOW // 2
        : new Ruling(Action.REFUSE, new Effect(Effect.Kind.SERVER, "localhost")); // 10
  }

  /** Judges the use of a Unix domain socket. */
  Ruling ofSocket(Path file, boolean exists) {
    if (!exists) {
      return Ruling.ALLOW; // 1
    } else if (files.isNamed(file)) {
      return Ruling.ALLOW; // 2
    } else if (servers.isOwn(file)) {
      return Ruling.ALLOW; // 5
    }
    return ofCaller(new Effect(Effect.Kind.FILE, file.toString()));
  }

  Ruling ofStart(ProcessBuilder process) {
    return process.command().isEmpty()
        ? Ruling.ALLOW // 1
        : ofCaller(new Effect(Effect.Kind.PROCESS, new File(process.command().get(0)).getName()));
  }

  Ruling ofSignal(ProcessHandle process) {
    Optional<ProcessHandle> ancestor = Optional.of(process);
    while (ancestor.isPresent() && !ancestor.get().equals(ProcessHandle.current())) {
      ancestor = ancestor.get().parent();
    }
    return (ancestor.isPresent() || !process.isAlive())
        ? Ruling.ALLOW // 7 and 1
        : ofCaller(new Effect(Effect.Kind.PROCESS, Long.toString(process.pid())));
  }

  /** Judges native code that a class uses, given whether its effects are known. */
  Ruling ofNative(String className, boolean isKnown) {
    if (consent.allowedNative().stream()
        .anyMatch(name -> Glob.matches(name, className) || className.startsWith(name + '.'))) {
      return Ruling.ALLOW; // 2
    } else if (isKnown) {
      return Ruling.ALLOW; // 8
    }
    return new Ruling(Action.REFUSE, new Effect(Effect.Kind.NATIVE, className)); // 10
  }

  private static Ruling ofCaller(Effect effect) {
    Caller caller = Caller.ofCurrentThread();
    if (caller == Caller.LOGGER && effect.kind() == Effect.Kind.FILE) {
      return new Ruling(Action.DIVERT, null); // 9
    } else if (caller == Caller.USAGE_REPORT) {
      return Ruling.FAIL; // 9
    } else if ((caller == Caller.HELPER || caller == Caller.CONTAINERS)
        && effect.kind() != Effect.Kind.HOST) {
      return Ruling.ALLOW; // 9
    }
    return new Ruling(Action.REFUSE, effect); // 10
  }
}
