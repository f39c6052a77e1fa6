/** The settings of the runtime, which are fixed before the first hook runs. */
package dev.redflag.runtime.config;
