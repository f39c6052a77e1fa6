/** Records which of the project's classes several threads use. */
@NullMarked
package dev.redflag.agent.sharing;

import org.jspecify.annotations.NullMarked;
