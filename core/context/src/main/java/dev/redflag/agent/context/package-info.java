/**
 * Finds the context of a finding in the running program: whose code it is in, and which field holds
 * the racing object.
 */
@NullMarked
package dev.redflag.agent.context;

import org.jspecify.annotations.NullMarked;
