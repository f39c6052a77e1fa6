/** The hooks of prediction, deadlock detection, atomicity checks and schedule steering. */
package dev.redflag.predict.runtime.hook;
