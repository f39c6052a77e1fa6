/**
 * Cheaper rules of FastTrack for the {@linkplain dev.redflag.runtime.hot.HotSites hot sites} of
 * dependencies. Each rule records the epoch that FastTrack would record, for the same location. The
 * project's code gets only rule 3 and the folding of chunks, which are exact.
 *
 * <ol>
 *   <li>{@link dev.redflag.runtime.hot.OwnerStores}: the thread that has made a field's latest
 *       access records the next one with a plain store.
 *   <li>{@link dev.redflag.runtime.hot.Permits}: a thread records its accesses to a chunk of an
 *       array, or to a JDK object, without looking at the words.
 *   <li>{@link dev.redflag.runtime.hot.YoungCells}: a young array or JDK object has its words in
 *       cells instead of a table entry.
 *   <li>{@link dev.redflag.runtime.hot.FrozenReads}: the reads of a variable that is no longer
 *       written are recorded in each reader's own memory.
 * </ol>
 *
 * <h2>No false race is reported</h2>
 *
 * <p>An object's header identifies its cells or its permits. No cell number is used twice, and a
 * permit is cached only under a header that no other live object has. A lost update can remove a
 * word, but never adds one.
 *
 * <h2>No race is lost, with one exception</h2>
 *
 * <p>A rule records only an access that is ordered after every conflicting one. Cells have one
 * user, and any other thread first moves their words to the table. That hand-over is exact: an
 * object gets either a cell number or another hash, by a compare-and-set of its header. The other
 * thread marks the key before it reads the words, and the owner reads the key after it has stored a
 * word. A fence lies between both pairs, so the word is copied, or the owner repeats its access in
 * the table.
 *
 * <p>The ring reuses cells in the same way: it marks their keys, and then packs their words. A
 * {@link dev.redflag.runtime.hot.Lap} keeps those until a phantom reference shows that the object
 * is dead. So a history lives as long as its object.
 *
 * <p>Granting a permit and {@linkplain dev.redflag.runtime.hot.FreshChunks folding} a chunk are
 * exact too. Both open the chunk's runs before they read the words, and a thread that has recorded
 * an access meanwhile sees the new state and repeats it under the lock.
 *
 * <p>The exception is that the stores of rules 1, 2 and 4 use no fence, so one can become visible
 * after another thread's check. A thread that revokes a permit or writes a frozen variable
 * therefore waits for such stores, and a field's new owner looks at the words a second time. A
 * store that comes later still is missed. Two threads of which neither is the owner cannot miss
 * each other, because each looks at the other word again after a compare-and-set.
 */
@NullMarked
package dev.redflag.runtime.hot;

import org.jspecify.annotations.NullMarked;
