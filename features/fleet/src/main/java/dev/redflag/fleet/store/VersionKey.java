package dev.redflag.fleet.store;

import dev.redflag.fleet.RunReport;
import dev.redflag.fleet.Version;
import org.jspecify.annotations.NullMarked;

/** The primary key of a program version, which the rows of all tables refer to. */
@NullMarked
record VersionKey(String program, String digest) {
  /** The SQL condition that selects a version. Its parameters are the program and the digest. */
  static final String OF_VERSION = " where program = ? and version = ?";

  static VersionKey of(Version version) {
    return new VersionKey(version.program(), version.digest());
  }

  static VersionKey of(RunReport report) {
    return new VersionKey(report.program(), report.version());
  }
}
