/** The steps that rules execute at the JDK's synchronizing methods. */
package dev.redflag.runtime.jdk.sync;
