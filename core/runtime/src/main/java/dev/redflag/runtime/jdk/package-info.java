/**
 * The model of the JDK classes whose own code is not checked: what their methods synchronize, read
 * and write.
 */
package dev.redflag.runtime.jdk;
