/**
 * Everything that instrumented code touches. It is on the boot class loader and has no
 * dependencies.
 *
 * <ul>
 *   <li>The detector core: {@code config}, {@code detector}, {@code clock}, {@code shadow}, {@code
 *       site}, {@code sync}, {@code thread}, {@code race}, {@code doubt}, {@code work}, {@code
 *       handle} and {@code memory}.
 *   <li>{@code jdk}: the model of the JDK's synchronization, array methods and objects.
 *   <li>{@code mode}: support for the production detectors.
 *   <li>{@code hook}: passes the calls of instrumented code to the core and to the JDK model.
 *   <li>{@code format}: the block format of traces and session files.
 * </ul>
 */
package dev.redflag.runtime;
