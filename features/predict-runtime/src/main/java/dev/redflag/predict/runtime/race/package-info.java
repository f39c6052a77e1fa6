/**
 * Sync-preserving prediction (Mathur, Pavlogiannis and Viswanathan, POPL 2021), computed online
 * over a bounded history.
 */
package dev.redflag.predict.runtime.race;
