/** Code that serves single modes, and that other runs need not load. */
package dev.redflag.runtime.mode;
