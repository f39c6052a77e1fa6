/** Decides whether the product shares what two twins have raced on, or only their test does. */
@NullMarked
package dev.redflag.agent.mode.twins.roots;

import org.jspecify.annotations.NullMarked;
