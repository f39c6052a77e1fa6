/** The analyses of a trace that look beyond its schedule: SyncP with deadlocks, SHB and WCP. */
package dev.redflag.trace.predict;
