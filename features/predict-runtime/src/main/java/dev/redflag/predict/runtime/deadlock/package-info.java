/** Lock-order cycles, with the filters of Goodlock and sync-preserving witnesses. */
package dev.redflag.predict.runtime.deadlock;
