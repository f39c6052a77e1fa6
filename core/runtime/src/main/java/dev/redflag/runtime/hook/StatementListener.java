package dev.redflag.runtime.hook;

import org.jspecify.annotations.NullMarked;

/** Learns of each SQL statement that a driver or a pool is about to prepare or execute. */
@NullMarked
public interface StatementListener {
  void onStatement(String sql);
}
