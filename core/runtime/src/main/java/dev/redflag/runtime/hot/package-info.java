/**
 * Cheaper rules of FastTrack for the {@linkplain dev.redflag.runtime.hot.HotSites hot sites} of
 * dependencies. Each rule records the word that FastTrack would record, for the same location.
 *
 * <ol>
 *   <li>{@link dev.redflag.runtime.hot.OwnerStores}: a thread that is ordered after a location's
 *       words records its access with a plain store.
 *   <li>{@link dev.redflag.runtime.hot.YoungCells}: a young array or JDK object has its words in
 *       cells instead of a table entry.
 *   <li>{@link dev.redflag.runtime.hot.FrozenReads}: the reads of a variable that is no longer
 *       written are recorded in each reader's own memory.
 * </ol>
 *
 * <h2>No false race is reported</h2>
 *
 * <p>An object's header identifies its cells, and no cell number is used twice. A lost update can
 * remove a word, but never adds one.
 *
 * <h2>No race is lost, with two exceptions</h2>
 *
 * <p>A rule records only an access that is ordered after every conflicting one. Cells have one
 * user, and any other thread first moves their words to the table. That hand-over is exact: an
 * object gets either a cell number or another hash, by a compare-and-set of its header. The other
 * thread marks the key before it reads the words, and the owner reads the key after it has stored a
 * word. A fence lies between both pairs, so the word is copied, or the owner repeats its access in
 * the table.
 *
 * <p>The first exception is that rules 1 and 3 use no fence. If another thread's access overlaps
 * such a store in time, the two can miss each other. The second is that cells are reused. An owner
 * that uses an object after its youth moves it to the table, so only an object that is left alone
 * loses its history. {@link dev.redflag.runtime.hot.Survivors} makes that rare.
 */
@NullMarked
package dev.redflag.runtime.hot;

import org.jspecify.annotations.NullMarked;
