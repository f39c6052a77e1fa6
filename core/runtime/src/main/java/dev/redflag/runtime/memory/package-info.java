/** Raw memory access and short spin locks. */
package dev.redflag.runtime.memory;
