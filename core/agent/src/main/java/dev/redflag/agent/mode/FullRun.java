package dev.redflag.agent.mode;

import dev.redflag.agent.context.ClassRoles;
import dev.redflag.agent.options.Options;
import dev.redflag.instrument.config.NamePattern;
import java.lang.instrument.Instrumentation;
import org.jspecify.annotations.NullMarked;

/**
 * A fully instrumented run that features can join.
 *
 * @param roles distinguishes main code, test code and dependencies
 * @param threadSafe the classes that the user has declared thread-safe
 * @param recordsSharing whether the run records which threads use the project's classes
 */
@NullMarked
public record FullRun(
    Options options,
    Instrumentation instrumentation,
    RunContext context,
    ClassRoles roles,
    NamePattern threadSafe,
    boolean recordsSharing) {}
