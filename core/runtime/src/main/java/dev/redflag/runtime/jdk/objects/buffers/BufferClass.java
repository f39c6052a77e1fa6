package dev.redflag.runtime.jdk.objects.buffers;

import dev.redflag.runtime.shadow.IdentityEntry;
import dev.redflag.runtime.shadow.IdentityTable;
import org.jspecify.annotations.NullMarked;

/** Caches the layout of each buffer class. */
@NullMarked
final class BufferClass extends IdentityEntry {
  private static final class ByClass extends IdentityTable<BufferClass> {
    @Override
    protected BufferClass create(Object referent, int hash) {
      return new BufferClass((Class<?>) referent, hash);
    }
  }

  private static final ByClass BY_CLASS = new ByClass();

  private final BufferLayout layout;

  private BufferClass(Class<?> c, int hash) {
    super(c, hash);
    layout = BufferLayout.of(c);
  }

  static BufferLayout layoutOf(Object buffer) {
    return BY_CLASS.get(buffer.getClass()).layout;
  }
}
