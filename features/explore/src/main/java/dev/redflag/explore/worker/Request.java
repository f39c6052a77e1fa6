package dev.redflag.explore.worker;

import dev.redflag.explore.search.Limits;
import org.jspecify.annotations.Nullable;

/**
 * What a worker JVM is to do: search a test's schedules, or replay one.
 *
 * @param number counts the requests to one worker
 * @param target the test, or null for the program that the worker runs
 * @param limits the limits of a search
 * @param schedule the path of the schedule file to replay
 * @param mayRunTwice whether a replay that passes is tried once more
 */
public record Request(
    int number,
    @Nullable Target target,
    @Nullable Limits limits,
    @Nullable String schedule,
    boolean mayRunTwice) {}
