/**
 * Cheaper rules of FastTrack for {@linkplain dev.redflag.runtime.hot.HotSites hot sites}. Every
 * access is still recorded, but in a form that is cheap to write and seldom read.
 *
 * <ol>
 *   <li>{@link dev.redflag.runtime.hot.OwnerStores}: an owner records its access with a plain
 *       store.
 *   <li>{@link dev.redflag.runtime.hot.YoungCells}: a young array or JDK object has a cell instead
 *       of a table entry.
 *   <li>{@link dev.redflag.runtime.hot.FrozenReads}: the reads of a variable that is no longer
 *       written are recorded in each reader's own memory.
 *   <li>{@link dev.redflag.runtime.hot.WholeArrays}: a thread has one history for all the elements
 *       that it uses of an array, until two threads conflict on the array as a whole.
 * </ol>
 *
 * <h2>No false race is proved</h2>
 *
 * <p>Rules 1 and 3 record the same word as FastTrack, for the same location. So does rule 2 for the
 * structure of a JDK object, because the object's header identifies its cell, and no cell number is
 * used twice. A lost update can remove a word, but never adds one. Every other word ends up in a
 * {@link dev.redflag.runtime.shadow.Footprint}. A race with a footprint is only suspected, unless
 * one site has accessed each element of its range in one epoch.
 *
 * <h2>No race is lost silently</h2>
 *
 * <p>A thread records an access coarsely only if it is ordered after every conflicting access to
 * the whole object, so that access races with no earlier one. A cell has one user, and {@link
 * dev.redflag.runtime.hot.ArrayOrder} decides it for an array in the table. A coarse word is at
 * least as late as each access that it stands for, and its range contains them all. A later access
 * that is ordered after the word, or lies outside the range, therefore has an exact verdict. {@link
 * dev.redflag.runtime.hot.CoarseChecks} reports any other one that conflicts.
 *
 * <p>Each hand-over between two threads is atomic or fenced. An object gets either a cell number or
 * another hash, by a compare-and-set of its header. The owner updates a cell by compare-and-set,
 * and the table takes its words by a swap. A thread's first coarse access to an array is stored
 * before it looks for conflicts, and so is an exact one. A race cools both sites, so the next
 * object is checked exactly, and a race that recurs is proved.
 *
 * <p>There are two exceptions. A thread replaces an empty word, or one of its own, without a fence.
 * If another thread's access overlaps that one in time, the two can miss each other. And the
 * history of an object whose cell was reused ends {@link dev.redflag.runtime.hot.CellRing#HISTORY}
 * cells after its own.
 */
@NullMarked
package dev.redflag.runtime.hot;

import org.jspecify.annotations.NullMarked;
