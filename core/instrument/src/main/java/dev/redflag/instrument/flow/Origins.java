package dev.redflag.instrument.flow;

import java.util.Arrays;
import org.jspecify.annotations.NullMarked;

/** An immutable set of the reads that a value was derived from. Most sets have very few members. */
@NullMarked
final class Origins {
  static final Origins NONE = new Origins(new AccessFacts[0]);

  /** Sorted by position. */
  private final AccessFacts[] reads;

  private Origins(AccessFacts[] reads) {
    this.reads = reads;
  }

  /** Returns the members. Callers must not modify the array. */
  AccessFacts[] reads() {
    return reads;
  }

  /** Returns this set together with the read of a value and the origins of that value. */
  Origins with(FlowValue value) {
    Origins both = union(value.origins);
    return value.read() == null ? both : both.union(new Origins(new AccessFacts[] {value.read()}));
  }

  Origins union(Origins other) {
    if (reads.length == 0 || other.reads.length == 0) {
      return reads.length == 0 ? other : this;
    }
    AccessFacts[] merged = new AccessFacts[reads.length + other.reads.length];
    int size = 0;
    int next = 0;
    for (AccessFacts read : reads) {
      for (; next < other.reads.length && other.reads[next].position <= read.position; next++) {
        if (other.reads[next].position < read.position) {
          merged[size++] = other.reads[next];
        }
      }
      merged[size++] = read;
    }
    for (; next < other.reads.length; next++) {
      merged[size++] = other.reads[next];
    }
    return new Origins(size == merged.length ? merged : Arrays.copyOf(merged, size));
  }
}
