/** Makes the JDK and some libraries report what is about to leave the JVM. */
@NullMarked
package dev.redflag.repeat.patch;

import org.jspecify.annotations.NullMarked;
