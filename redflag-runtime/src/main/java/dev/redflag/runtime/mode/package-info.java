/** Support for the production detectors, which do not see all events. */
package dev.redflag.runtime.mode;
