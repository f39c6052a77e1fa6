package dev.redflag.rows.jdbc;

/** How a call relates to a transaction that the test has open. */
public enum TestTransaction {
  /** A framework makes the call work in that transaction. */
  JOINED,
  /** The call works on the connections that it opens, or that it has got. */
  SEPARATE,
  /** The call joins that transaction, but may also start one of its own. */
  PARTLY_JOINED
}
