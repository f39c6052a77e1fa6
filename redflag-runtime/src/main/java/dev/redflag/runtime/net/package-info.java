/** Happens-before edges through TCP connections whose two ends are in this JVM. */
@NullMarked
package dev.redflag.runtime.net;

import org.jspecify.annotations.NullMarked;
