/**
 * The store in SQLite or PostgreSQL, and the client that tolerates its failures. {@link Store} has
 * one method per transaction.
 */
package dev.redflag.fleet.store;
