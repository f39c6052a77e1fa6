package dev.redflag.predict.runtime.deadlock;

import dev.redflag.predict.runtime.race.Point;
import dev.redflag.runtime.clock.VectorClock;
import dev.redflag.runtime.thread.Work;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * One execution of a dependency's request.
 *
 * @param time the thread's time in the order of hard edges
 * @param known what the thread knew of others in that order
 * @param point the request as an event for prediction; null without prediction
 * @param work the test that the thread worked for
 */
@NullMarked
record Occurrence(int time, VectorClock known, @Nullable Point point, @Nullable Work work) {}
