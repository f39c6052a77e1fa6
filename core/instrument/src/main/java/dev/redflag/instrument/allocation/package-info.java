/** Reports the program's allocations to MultiRace, if its units are larger than one variable. */
package dev.redflag.instrument.allocation;
