package dev.redflag.text;

/** The largest file of each kind that Redflag reads. */
public enum SizeLimit {
  /** Options, suppressions, baselines and rules. */
  SETTINGS(64L << 20),
  /** Candidate pairs, and the sites that runs have seen. */
  PAIRS(1L << 30),
  /** Traces, which are processed event by event and may have any size. */
  NONE(Long.MAX_VALUE);

  private final long bytes;

  SizeLimit(long bytes) {
    this.bytes = bytes;
  }

  /** Returns the limit in bytes. */
  public long bytes() {
    return bytes;
  }

  void check(String file, long size) throws TextException {
    if (size > bytes) {
      throw new TextException(
          file
              + ": the file is larger than the limit of "
              + (bytes >> 20)
              + " MiB; check that it is the right file");
    }
  }
}
