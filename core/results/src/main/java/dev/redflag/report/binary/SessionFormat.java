package dev.redflag.report.binary;

import dev.redflag.runtime.format.ContainerFormat;

/**
 * The records of a session file, in a container of content {@link ContainerFormat#SESSION}. A text
 * is defined by a record before its first use and then named by its number, in sequence from 1; 0
 * is none.
 *
 * <p>A file is of one JVM, or of several merged. The counts of findings add up over all files; in
 * one file a {@link #COUNT} replaces what was counted before.
 */
final class SessionFormat {
  /** The kind of the blocks that hold these records. */
  static final int FINDINGS = 1;

  /** version, detector, jdk: what made the findings that follow. */
  static final int TOOL = 1;

  /** text. */
  static final int TEXT = 2;

  /**
   * id, variable, kind, index + 1, confidence, level, accuracy, class, reason, count, suppression,
   * then two accesses: flags, thread, locks, stack, start, operation, synchronization, and by the
   * flags site, value and what was replaced. The first access's flags say whether both were caught.
   */
  static final int FINDING = 3;

  /** id, count. */
  static final int COUNT = 4;

  /** classes, untouched (name, reason), unmodelled (method, site, calls), dropped. */
  static final int COVERAGE = 5;

  /** The context of the finding that follows; see {@link ContextRecords}. Since release 0.2.0. */
  static final int CONTEXT = 6;

  /** kind, text. Since release 0.2.0. */
  static final int NOTICE = 7;

  /** Retired sites, re-armings. It follows the coverage of a run in fast mode. */
  static final int FAST_MODE = 8;

  /** Follows the context of a finding that lies wholly in test code. Since release 0.3.0. */
  static final int TEST_CODE = 9;

  /** A text. Follows the context of a finding that has its own fix. Since release 0.3.0. */
  static final int FIX = 10;

  /** A number of texts. Follows the context of a race between twins. Since release 0.6.0. */
  static final int SHARED_THROUGH = 11;

  /** A text. Follows {@link #SHARED_THROUGH}. Since release 0.7.0. */
  static final int SHARED_FIELD = 12;

  /** type, holder, structure. Follows the context of a part of an object. Since release 0.11.0. */
  static final int OWNER = 13;

  /** The evidence of the finding that follows; see {@link EvidenceRecords}. */
  static final int EVIDENCE = 16;

  /** A number. Follows the evidence of a problem that has happened. Since release 0.13.0. */
  static final int STATUS = 20;

  /** The results of exploration: a number of texts, which together are a JSON object. */
  static final int EXPLORATION = 17;

  /** What several threads used, in the same form. It follows the coverage. */
  static final int SHARING = 18;

  /** The result of a scan, in the same form. It follows the coverage. */
  static final int SCAN = 19;

  /** The results of rehearsals, in the same form. It follows the coverage. Since release 0.8.0. */
  static final int REHEARSALS = 30;

  /** Flags of an access. */
  static final int WRITE = 1;

  static final int LOCKS_KNOWN = 2;
  static final int WHOLE_STACK = 4;
  static final int SITE = 8;
  static final int VALUE = 16;
  static final int REPLACED = 32;
  static final int CAUGHT = 64;

  private SessionFormat() {}
}
