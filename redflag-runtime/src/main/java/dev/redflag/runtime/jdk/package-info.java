/**
 * The model of the JDK, whose own code is not checked: what its methods synchronize, read and
 * write.
 */
package dev.redflag.runtime.jdk;
