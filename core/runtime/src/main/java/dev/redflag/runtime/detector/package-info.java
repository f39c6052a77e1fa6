/** The interface between the hooks and a detector. */
package dev.redflag.runtime.detector;
