package dev.redflag.agent.guard;

import dev.redflag.agent.options.Options;
import dev.redflag.analysis.file.OpenPorts;
import dev.redflag.instrument.output.FilePatch;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnixDomainSocketAddress;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Classifies the calls that the patches report. Callers have the detector's hooks off. */
final class Effects {
  private final Servers servers;
  final OpenFiles openFiles = new OpenFiles();
  private final UserFiles files;
  private final OpenPorts before;

  Effects(BuildRecord record, Options options, boolean isFirstRun) {
    this.before = record.ports();
    this.servers = new Servers(before, options.twins().allowedHosts());
    this.files =
        new UserFiles(
            record,
            Path.of(""),
            options.reporting().layout().outputs(),
            options.twins().allowedPaths(),
            isFirstRun);
  }

  /** Returns the effect of a connection or a process, or null if it is allowed. */
  @Nullable Effect ofOutput(String protocol, Object target, int port) throws IOException {
    Effect effect = null;
    if (target instanceof ProcessBuilder builder && !builder.command().isEmpty()) {
      effect = new Effect(Effect.Kind.PROCESS, new File(builder.command().get(0)).getName());
    } else if (target instanceof ProcessHandle process && isForeign(process)) {
      effect = new Effect(Effect.Kind.PROCESS, Long.toString(process.pid()));
    } else if (target instanceof InetSocketAddress socket) {
      effect = servers.effectOf(protocol, socket);
    } else if (target instanceof InetAddress address) {
      effect = servers.effectOf(protocol, new InetSocketAddress(address, port));
    } else if (target instanceof UnixDomainSocketAddress socket) {
      Path file = FileChange.real(socket.getPath());
      if (before.containsSocket(file) && !files.isAllowed(file)) {
        effect = new Effect(Effect.Kind.FILE, file.toString());
      }
    }
    return unlessExcused(effect);
  }

  private static boolean isForeign(ProcessHandle process) {
    Optional<ProcessHandle> ancestor = Optional.of(process);
    while (ancestor.isPresent() && !ancestor.get().equals(ProcessHandle.current())) {
      ancestor = ancestor.get().parent();
    }
    return ancestor.isEmpty() && process.isAlive();
  }

  /** Returns the effect of a call that {@link FilePatch} reports, or null if it is allowed. */
  @Nullable Effect ofFile(String method, Object file, @Nullable Object detail, boolean isRepeated)
      throws IOException {
    if (method.equals(FilePatch.DESCRIPTOR)) {
      openFiles.onDescriptor(detail);
      return null;
    }
    FileChange change = FileChange.of(method, file, detail);
    Effect effect = change == null ? null : unlessExcused(files.effectOf(change, isRepeated));
    openFiles.onCall(method, isRepeated ? null : effect);
    return effect;
  }

  private static @Nullable Effect unlessExcused(@Nullable Effect effect) {
    return (effect == null || Callers.excuse(effect)) ? null : effect;
  }
}
