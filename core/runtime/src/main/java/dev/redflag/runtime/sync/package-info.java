/** Sync objects, and the tables and caches that find them. */
package dev.redflag.runtime.sync;
