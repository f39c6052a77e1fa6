/** The code behind the hooks. It passes each event to the detector or to the JDK model. */
package dev.redflag.runtime.hook;
