/** Prediction, deadlock detection, atomicity checks and schedule steering in a live run. */
package dev.redflag.predict;
