package dev.redflag.predict.runtime.race;

import org.jspecify.annotations.NullMarked;

/**
 * An earlier access that conflicts with the current one, holds no common lock, and is ordered
 * before it by no hard edge.
 *
 * @param word the epoch and site of the earlier access
 * @param write whether the earlier access writes
 * @param witness a schedule in which the two accesses race; empty if none was found
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
@NullMarked
public record Prediction(long word, boolean write, String[] witness) {}
