/** Happens-before edges through TCP connections whose two ends are in this JVM. */
@NullMarked
package dev.redflag.runtime.jdk.net;

import org.jspecify.annotations.NullMarked;
