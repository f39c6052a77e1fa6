/**
 * The locations of a JDK object's state. {@link StateChecks} passes accesses to the detector. The
 * other classes read JDK fields to find out which object and which elements a call accesses, and
 * when the model is coarser than the object.
 */
package dev.redflag.runtime.jdk.objects.locations;
