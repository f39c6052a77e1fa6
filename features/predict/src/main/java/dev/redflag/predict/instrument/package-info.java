/**
 * A second pass over instrumented classes, which inserts the hooks of prediction, deadlock
 * detection, atomicity checks and schedule steering. It adds only straight-line code, so frames
 * stay valid.
 */
package dev.redflag.predict.instrument;
