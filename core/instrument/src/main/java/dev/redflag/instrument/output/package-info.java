/** Makes the JDK report what is about to leave the JVM: connections, processes and files. */
@NullMarked
package dev.redflag.instrument.output;

import org.jspecify.annotations.NullMarked;
