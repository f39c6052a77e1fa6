/**
 * The model of non-thread-safe JDK objects, such as collections, buffers and formats. Their code is
 * not instrumented. Instead, each call in the program counts as a read or write of the object's
 * <em>state</em>: its structure, and for some classes its individual elements or values.
 *
 * <p>This package holds the table that describes the classes and methods ({@link StateTable}). Each
 * sub-package depends only on this package and on those listed before it:
 *
 * <ol>
 *   <li>{@code locations} passes an access to the detector, and reports a race.
 *   <li>{@code effects} resolves what a method does on a receiver class, and caches the answer.
 *   <li>{@code maps} and {@code buffers} find the locations of map values and buffer elements.
 *   <li>{@code calls} holds the code behind the hooks, with one class per kind of call.
 * </ol>
 *
 * <h2>The path of a call</h2>
 *
 * <p>For {@code list.subList(2, 5).set(0, x)} on an {@code ArrayList}:
 *
 * <ol>
 *   <li>The instrumented code calls {@code Hook.stateCall} before {@code set}, with the receiver,
 *       the index, the method's number in the table, and the site.
 *   <li>{@code StateCalls.call} returns at once if the call is a redundant read. This one is not.
 *   <li>{@code SiteEffects} returns the effect that the site has cached. After a miss, it asks
 *       {@code ClassEffects}, which has {@code EffectResolver} look up the table once per class and
 *       method. The {@code StateEffect} says that the receiver is a view, and that the call writes
 *       one element.
 *   <li>{@code StateCalls.dispatch} selects the code for the receiver's {@link StateKind}. {@code
 *       ProgramOverrides} confirms that the view runs no method of the program.
 *   <li>{@code Views} follows the sublist to the list, and shifts the index from 0 to 2.
 *   <li>{@code StateChecks} checks a read of the list's structure and a write of element 2.
 * </ol>
 *
 * <p>If the accesses depend on how the call ends ({@link Outcome}), a second hook runs after it. A
 * call on a map with a key starts at {@code ValueCalls} and ends in {@code MapValues}.
 */
package dev.redflag.runtime.jdk.objects;
