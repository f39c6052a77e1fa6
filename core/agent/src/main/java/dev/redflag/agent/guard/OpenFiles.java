package dev.redflag.agent.guard;

import dev.redflag.instrument.output.FilePatch;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.util.HashMap;
import java.util.Map;
import java.util.WeakHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The user's files that this JVM has open for writing. A buffer or an embedded database accepts a
 * change long before it writes, so no change to such a file can be refused in time. Safe for use by
 * several threads.
 */
final class OpenFiles {
  private final Map<FileDescriptor, Effect> open = new WeakHashMap<>();

  /** By thread, the file that it is opening. Its descriptor follows in a call of its own. */
  private final Map<Long, Effect> opening = new HashMap<>();

  /** Nothing reports the end of a native database. */
  private @Nullable Effect nativeDatabase;

  /** Notes the effect of the current thread's latest call on a file, or that it had none. */
  @SuppressWarnings("deprecation") // Its successor needs Java 19.
  synchronized void onCall(String method, @Nullable Effect effect) {
    opening.compute(Thread.currentThread().getId(), (thread, earlier) -> effect);
    if (effect != null && method.equals(FilePatch.DATABASE)) {
      nativeDatabase = effect;
    }
  }

  /** Notes a stream, a random access file, or the arguments with which a channel is created. */
  @SuppressWarnings("deprecation")
  synchronized void onDescriptor(@Nullable Object owner) throws IOException {
    Effect effect = opening.remove(Thread.currentThread().getId());
    if (effect == null) {
      return;
    } else if (owner instanceof FileOutputStream stream) {
      open.put(stream.getFD(), effect);
    } else if (owner instanceof RandomAccessFile file) {
      open.put(file.getFD(), effect);
    } else if (owner instanceof Object[] arguments && arguments[3].equals(true)) {
      open.put((FileDescriptor) arguments[0], effect);
    }
  }

  /** Returns the effect of writing to one of the files, or null if none is open. */
  synchronized @Nullable Effect any() {
    return open.entrySet().stream()
        .filter(file -> file.getKey().valid())
        .map(Map.Entry::getValue)
        .findFirst()
        .orElse(nativeDatabase);
  }
}
