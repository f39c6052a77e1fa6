package dev.redflag.runtime.thread;

import org.jspecify.annotations.NullMarked;

/**
 * A call on an atomic variable that can be checked only after it has acquired.
 *
 * @param atomic the object of an atomic class
 * @param index the element of an atomic array, or -1
 * @param site the call's site
 */
@NullMarked
public record AtomicCall(Object atomic, int index, int site) {}
