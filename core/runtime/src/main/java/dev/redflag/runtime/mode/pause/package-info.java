/** What the features that pause the program's threads have in common. */
package dev.redflag.runtime.mode.pause;
