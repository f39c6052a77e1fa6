package dev.redflag.fleet.store;

import org.jspecify.annotations.NullMarked;

/** The tables of a store, as one transaction sees them. */
@NullMarked
record Tables(
    VersionTable versions,
    PairTable pairs,
    RunTable runs,
    FindingTable findings,
    Statistics statistics) {
  static Tables of(Sql sql) {
    return new Tables(
        new VersionTable(sql),
        new PairTable(sql),
        new RunTable(sql),
        new FindingTable(sql),
        new Statistics(sql));
  }
}
