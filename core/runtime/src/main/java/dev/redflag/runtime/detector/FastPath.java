package dev.redflag.runtime.detector;

import dev.redflag.runtime.shadow.TableShadow;
import dev.redflag.runtime.sync.SyncObject;
import dev.redflag.runtime.thread.CheckedRanges;
import dev.redflag.runtime.thread.ThreadState;
import jdk.internal.vm.annotation.ForceInline;
import org.jspecify.annotations.NullMarked;

/**
 * The part of a detector that is compiled into the program: it recognizes the accesses that need no
 * further work. By default it recognizes none.
 */
@NullMarked
public interface FastPath extends CheckedRanges.Rules {
  /** The fast path of a detector that must see every access. */
  FastPath NONE = new FastPath() {};

  /**
   * Returns whether an access at a site can be skipped before its shadow is looked up. The answer
   * may depend on the current thread, but not on the location.
   */
  default boolean ignores(int site, boolean write) {
    return false;
  }

  /**
   * Returns whether a read changes nothing and finds no race, given the two words of its location.
   */
  default boolean isRedundantRead(ThreadState t, long written, long read) {
    return false;
  }

  /**
   * Returns whether a read of a location of a table shadow is redundant. The answer does not matter
   * if the location is out of bounds, because the access then fails.
   */
  @Override
  @ForceInline
  default boolean isRedundantRead(ThreadState t, TableShadow shadow, int location) {
    long[] words = shadow.words(location);
    int i = TableShadow.wordIndex(location);
    return words != null && i + 1 < words.length && isRedundantRead(t, words[i], words[i + 1]);
  }

  /**
   * Returns whether a write changes nothing and finds no race, given the write word of its
   * location.
   */
  default boolean isRedundantWrite(ThreadState t, long written) {
    return false;
  }

  /**
   * Returns whether a write changes nothing and finds no race, given the two words of its location.
   */
  @ForceInline
  default boolean isRedundantWrite(ThreadState t, long written, long read) {
    return isRedundantWrite(t, written);
  }

  /** Returns whether a write to a location of a table shadow is redundant. */
  @Override
  @ForceInline
  default boolean isRedundantWrite(ThreadState t, TableShadow shadow, int location) {
    long[] words = shadow.words(location);
    int i = TableShadow.wordIndex(location);
    return words != null && i + 1 < words.length && isRedundantWrite(t, words[i], words[i + 1]);
  }

  /** Returns whether an access to a bound field is redundant, in the reference layout. */
  default boolean isRedundantField(ThreadState t, Object target, long slot, boolean write) {
    return false;
  }

  /**
   * Completes an access to a field that the inlined check did not recognize, if it cannot race.
   *
   * @param slot the slot of a bound field whose words are in the object
   * @return false if the access must be passed to the detector
   */
  default boolean tryRecordOwnField(
      ThreadState t, Object target, long slot, int site, boolean write) {
    return false;
  }

  /** Like {@link #tryRecordOwnField}, for a write to an object that no other thread can have. */
  @ForceInline
  default boolean tryRecordUnsharedWrite(ThreadState t, Object target, long slot, int site) {
    return tryRecordOwnField(t, target, slot, site, true);
  }

  /**
   * Returns true if the words of an object's fields are their whole history, apart from shared
   * reads.
   */
  default boolean hasOnlyWords(Object target, int site) {
    return false;
  }

  /**
   * Completes an access to an element that the inlined check did not recognize, if it cannot race.
   *
   * @return false if the access must be passed to the detector
   */
  default boolean tryRecordOwnElement(
      ThreadState t, TableShadow shadow, int index, int site, boolean write) {
    return false;
  }

  /**
   * Completes accesses to the elements {@code from}, {@code from + stride} and so on before {@code
   * to}, as far as that is cheap and they cannot race.
   *
   * @return the first of these elements that is not complete, which may be {@code to} or more
   */
  default int recordStrided(
      ThreadState t, TableShadow shadow, int from, int to, int stride, int site, boolean write) {
    return from;
  }

  /** Returns whether the acquire of a volatile variable would change nothing. */
  default boolean isRedundantAcquire(ThreadState t, SyncObject variable) {
    return false;
  }

  /** Returns whether the release of a volatile variable would change nothing. */
  default boolean isRedundantRelease(ThreadState t, SyncObject variable) {
    return false;
  }
}
