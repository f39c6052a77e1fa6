/** Shadow memory outside of objects: identity tables, and the shadows of arrays. */
package dev.redflag.runtime.shadow;
