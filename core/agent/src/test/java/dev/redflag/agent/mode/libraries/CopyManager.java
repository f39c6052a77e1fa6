package dev.redflag.agent.mode.libraries;

/** Stands for a supported release of the driver of PostgreSQL. */
final class CopyManager {
  Object connection;
}
