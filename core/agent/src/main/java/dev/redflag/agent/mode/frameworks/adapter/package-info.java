/** What the adapters of all test frameworks share. */
@NullMarked
package dev.redflag.agent.mode.frameworks.adapter;

import org.jspecify.annotations.NullMarked;
