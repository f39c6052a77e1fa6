/** A points-to analysis that distinguishes arrays and JDK objects by their allocation sites. */
package dev.redflag.pairs.heap;
