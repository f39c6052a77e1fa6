package dev.redflag.runtime.hook;

import dev.redflag.runtime.clock.Epoch;
import dev.redflag.runtime.clock.VectorClock;
import dev.redflag.runtime.lone.LoneThread;
import dev.redflag.runtime.memory.Memory;
import dev.redflag.runtime.shadow.Slot;
import dev.redflag.runtime.site.Binding;
import dev.redflag.runtime.site.ClassRecord;
import dev.redflag.runtime.site.ClassUse;
import dev.redflag.runtime.site.FieldContent;
import dev.redflag.runtime.site.FieldRecord;
import dev.redflag.runtime.site.Site;
import dev.redflag.runtime.site.SiteBindings;
import dev.redflag.runtime.site.Sites;
import dev.redflag.runtime.sync.SyncObject;
import dev.redflag.runtime.thread.ThreadState;
import dev.redflag.runtime.work.RunningTests;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Finds out how threads share the fields of the project's classes. It reads the shadow words in the
 * slow paths, which every access takes that finds the word of another thread.
 */
@NullMarked
final class FieldUses {
  private FieldUses() {}

  /**
   * Runs before the detector checks an access to a plain field.
   *
   * @param base the object or array that holds the shadow words
   * @param target the field's object, or null if it is static
   * @return true if the caller must call again after the check, because another thread may be
   *     making its first read at the same time
   */
  static boolean onAccess(
      ThreadState t, Object base, long slot, @Nullable Object target, int site, boolean write) {
    Binding binding = AccessChecks.WORDS ? SiteBindings.bound(site) : null;
    ClassRecord declaring = binding == null ? null : binding.declaring;
    if (binding == null
        || declaring == null
        || declaring.use == null
        || binding.field == null
        || binding.field.isFinal()) {
      return false;
    }
    byte known = declaring.fieldUses[binding.field.ordinal()];
    if (known == ClassUse.WRITTEN && declaring.use.lastTest == RunningTests.started()) {
      return false;
    }
    long written = Memory.U.getLong(base, Slot.writeOffset(slot));
    long read = Memory.U.getLong(base, Slot.readOffset(slot));
    byte use = useOf(t, written, read, write);
    if (use == 0
        && known == 0
        && !write
        && (written | read) == 0
        && isInheritedFromLoneThread(t, declaring, binding.field, target)) {
      use = ClassUse.HANDED_OVER;
    }
    if (use != 0) {
      record(declaring, binding.field, use);
      // Instances that read one static setting do not share the state that their class guards.
      boolean isSetting = target == null && use != ClassUse.WRITTEN && declaring.use.hasUserField;
      if (!isSetting && (isUnordered(t, written) || isUnordered(t, read) || OwnThreads.isOwn(t))) {
        SharingHooks.record(t, declaring.use);
      }
    }
    return !write && read == Epoch.NONE && known < ClassUse.READ_ONLY;
  }

  private static boolean isUnordered(ThreadState t, long word) {
    return !Epoch.isShared(word) && !t.knows(word);
  }

  private static byte useOf(ThreadState t, long written, long read, boolean write) {
    boolean readByOther = Epoch.isShared(read) || t.isOfOther(read);
    boolean writtenByOther = t.isOfOther(written);
    if (!readByOther && !writtenByOther) {
      return 0;
    } else if (write
        || (written != Epoch.NONE && written != Epoch.LOCKED && !initializes(written))) {
      return ClassUse.WRITTEN;
    }
    return readByOther ? ClassUse.READ_ONLY : ClassUse.HANDED_OVER;
  }

  private static boolean initializes(long written) {
    Site site = Sites.site(Epoch.site(written));
    return site != null && site.method().startsWith("<");
  }

  /**
   * Returns true if a field has a value that no recorded write explains, and this thread has never
   * skipped one. A class that synchronizes knows for itself whether it is shared.
   */
  private static boolean isInheritedFromLoneThread(
      ThreadState t, ClassRecord declaring, FieldRecord field, @Nullable Object target) {
    ClassUse use = declaring.use;
    if (!LoneThread.isOtherThread(t)
        || (use.hasUserField && !use.isShared())
        || target instanceof Cloneable) {
      return false;
    }
    VectorClock initialized = declaring.initialization.clock;
    if (target == null
        && declaring.hasInitializer
        && (initialized == null || t.made(initialized))) {
      return false; // The writes of a class initializer are not recorded either.
    }
    boolean outer = t.enterRuntime();
    try {
      Class<?> type =
          target == null
              ? Class.forName(declaring.name, false, declaring.loader())
              : use.declaringClassOf(target);
      return type != null && FieldContent.isSet(field, type, target == null ? type : target);
    } catch (ClassNotFoundException | LinkageError e) {
      return false;
    } finally {
      t.inRuntime = outer;
    }
  }

  /** Runs at an access to a volatile field that may acquire or release something. */
  static void onVolatileAccess(ThreadState t, Binding binding, @Nullable SyncObject sync) {
    ClassRecord declaring = binding.declaring;
    FieldRecord field = binding.field;
    if (sync == null
        || declaring == null
        || declaring.use == null
        || field == null
        || (declaring.fieldUses[field.ordinal()] != 0 && declaring.use.isShared())) {
      return;
    }
    if (SharingHooks.onSyncUse(t, sync, declaring.use)) {
      record(declaring, field, ClassUse.WRITTEN);
    }
  }

  private static void record(ClassRecord declaring, FieldRecord field, byte use) {
    if (use > declaring.fieldUses[field.ordinal()]) {
      declaring.use.addField(field.name(), use);
      declaring.fieldUses[field.ordinal()] = use;
    }
  }
}
