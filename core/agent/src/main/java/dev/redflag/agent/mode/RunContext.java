package dev.redflag.agent.mode;

import dev.redflag.agent.output.ExplorationLog;
import dev.redflag.agent.output.FindingPrinter;
import dev.redflag.agent.output.RehearsalLog;
import dev.redflag.agent.tests.TestFailures;
import dev.redflag.happensbefore.HiddenState;
import dev.redflag.instrument.config.Coverage;
import org.jspecify.annotations.NullMarked;

/**
 * What a mode shares with the reporting of its run.
 *
 * @param hidden the state of compilers and tools, which is not checked
 * @param coverage collects what was not instrumented
 * @param tests fails the tests that race
 * @param explorations collects the results of schedule exploration
 * @param rehearsals collects the results of the option rows
 * @param printer reports the findings
 * @param contributions what is added to a fully instrumented run
 */
@NullMarked
public record RunContext(
    HiddenState hidden,
    Coverage coverage,
    TestFailures tests,
    ExplorationLog explorations,
    RehearsalLog rehearsals,
    FindingPrinter printer,
    Contributions contributions) {}
