/** Decides whether the product shares what two twins have raced on, or only their test does. */
@NullMarked
package dev.redflag.twins.roots;

import org.jspecify.annotations.NullMarked;
