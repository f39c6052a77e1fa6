package dev.redflag.detectors.fasttrack;

import dev.redflag.runtime.clock.Epoch;
import dev.redflag.runtime.detector.Counters;
import dev.redflag.runtime.thread.ThreadState;

/**
 * How often each rule of FastTrack's figure 3 was applied in one thread. Written by that thread
 * alone, read by anybody: a reader may see a number that is a little old.
 */
final class FastTrackCounts {
  long readSameEpoch;
  long readOwnWrite;
  long readSharedSameEpoch;
  long readShared;
  long readExclusive;
  long readShare;
  long writeSameEpoch;
  long writeExclusive;
  long writeShared;
  long writeReadRaces;
  long writeWriteRaces;
  long readWriteRaces;
  long acquires;
  long releases;
  long forks;
  long joins;

  /** Neighbours in the list of the counting detector; guarded by its lock. */
  FastTrackCounts next;

  FastTrackCounts previous;

  /** Counts the rule that a read applies to a locked location with these words. */
  void countRead(ThreadState t, long w, long r) {
    if (Epoch.isShared(r)) {
      readShared++;
    } else if (FastTrackRules.happensBefore(r, t)) {
      readExclusive++;
    } else {
      readShare++;
    }
    if (!FastTrackRules.happensBefore(w, t)) {
      writeReadRaces++;
    }
  }

  /** Counts the rule that a write applied to a locked location with these words. */
  void countWrite(ThreadState t, long w, long r, boolean race) {
    if (Epoch.isShared(r)) {
      writeShared++;
    } else {
      writeExclusive++;
    }
    if (!FastTrackRules.happensBefore(w, t)) {
      writeWriteRaces++;
    } else if (race) {
      readWriteRaces++;
    }
  }

  void add(FastTrackCounts other) {
    readSameEpoch += other.readSameEpoch;
    readOwnWrite += other.readOwnWrite;
    readSharedSameEpoch += other.readSharedSameEpoch;
    readShared += other.readShared;
    readExclusive += other.readExclusive;
    readShare += other.readShare;
    writeSameEpoch += other.writeSameEpoch;
    writeExclusive += other.writeExclusive;
    writeShared += other.writeShared;
    writeReadRaces += other.writeReadRaces;
    writeWriteRaces += other.writeWriteRaces;
    readWriteRaces += other.readWriteRaces;
    acquires += other.acquires;
    releases += other.releases;
    forks += other.forks;
    joins += other.joins;
  }

  /** Pairs of name and value, in the paper's order. */
  String[] pairs() {
    return new Counters()
        .add("FT READ SAME EPOCH", readSameEpoch)
        .add("FT READ SAME EPOCH, of the thread's own write", readOwnWrite)
        .add("FT READ SHARED, same epoch", readSharedSameEpoch)
        .add("FT READ SHARED", readShared)
        .add("FT READ EXCLUSIVE", readExclusive)
        .add("FT READ SHARE", readShare)
        .add("FT WRITE SAME EPOCH", writeSameEpoch)
        .add("FT WRITE EXCLUSIVE", writeExclusive)
        .add("FT WRITE SHARED", writeShared)
        .add("write-read races", writeReadRaces)
        .add("write-write races", writeWriteRaces)
        .add("read-write races", readWriteRaces)
        .add("acquires", acquires)
        .add("releases", releases)
        .add("forks", forks)
        .add("joins", joins)
        .toArray();
  }
}
