package dev.redflag.instrument.cache;

import dev.redflag.instrument.classfile.ClassContext;
import dev.redflag.runtime.site.ClassRecord;
import dev.redflag.runtime.site.FieldRecord;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The classes that were consulted while a class was instrumented. The result depends on whether
 * each of them was loaded already, and if so, on its fields and its initializer.
 */
final class Dependencies {
  private static final long NOT_LOADED = 0;
  private static final long FNV_OFFSET = 0xcbf29ce484222325L;
  private static final long FNV_PRIME = 0x100000001b3L;

  private Dependencies() {}

  static void write(EntryWriter out, ClassContext context) {
    Set<String> names = context.consultedClasses();
    out.number(fingerprint(context.record())).number(names.size());
    for (String name : names) {
      out.string(name).number(fingerprint(context.recordOfOther(name)));
    }
  }

  /** Returns true if all classes are now as they were when the entry was written. */
  static boolean areUnchanged(EntryReader in, ClassContext context) {
    if (in.longNumber() != fingerprint(context.record())) {
      return false;
    }
    for (int left = in.number(); left > 0; left--) {
      ClassRecord record = context.recordOfOther(in.string());
      if (in.longNumber() != fingerprint(record)) {
        return false;
      }
    }
    return true;
  }

  private static long fingerprint(@Nullable ClassRecord record) {
    if (record == null) {
      return NOT_LOADED;
    }
    long hash = mix(FNV_OFFSET, record.sideMember);
    hash = mix(hash, (record.hasInitializer ? 1 : 0) | (record.inheritsInitializers ? 2 : 0));
    hash = mix(hash, (record.hasDefaultMethods ? 1 : 0) | (record.extendsObject ? 2 : 0));
    for (FieldRecord field : record.fields) {
      hash = mix(mix(mix(hash, field.name()), field.descriptor()), field.access());
      hash = mix(mix(hash, field.writeMember()), field.readMember());
    }
    return hash | 1;
  }

  private static long mix(long hash, @Nullable String text) {
    long mixed = mix(hash, text == null ? -1 : text.length());
    for (int i = 0; text != null && i < text.length(); i++) {
      mixed = (mixed ^ text.charAt(i)) * FNV_PRIME;
    }
    return mixed;
  }

  private static long mix(long hash, int value) {
    return (hash ^ value) * FNV_PRIME;
  }
}
