/**
 * The code behind the hooks of calls on non-thread-safe JDK objects.
 *
 * <ul>
 *   <li>Before a call: {@link StateCalls} dispatches on the receiver, and {@link ValueCalls}
 *       handles calls with a map key. {@link CallReceivers} decides whether the arguments are
 *       accessed.
 *   <li>By receiver: {@link Views}, {@link IteratorCalls}, {@link SynchronizedCalls} and {@link
 *       StreamCalls}.
 *   <li>After a call: {@link ResultEffects}, {@link Comparisons} and {@link ArgumentEffects} use
 *       its result.
 *   <li>Around a call: {@link CountingCalls}, {@link MovingCalls} and {@link ThrowingCalls} compare
 *       the receiver before and after.
 * </ul>
 *
 * <p>In all hooks, {@code number} is the method's number in the table of states, and a {@code site}
 * of 0 means that the call is not checked.
 */
package dev.redflag.runtime.jdk.objects.calls;
