package dev.redflag.detectors.goldilocks;

/**
 * The members of a lockset, each with the number of the event that made it one: an open-addressed
 * table by identity. Guarded by the monitor of its permit.
 */
final class Members {
  /** In place of the number of an event: no member, or none any more. */
  private static final long NONE = 0;

  private Object[] members = new Object[4];
  private long[] makers = new long[4];
  private int used;

  boolean contains(Object member) {
    return makers[indexOf(member)] != NONE;
  }

  /** Makes something a member by the event of that number, unless it is one. */
  void add(Object member, long maker) {
    int i = indexOf(member);
    if (makers[i] != NONE) {
      return;
    }
    makers[i] = maker;
    if (members[i] == null) {
      members[i] = member;
      if (++used > members.length >> 1) {
        grow();
      }
    }
  }

  /** Takes a member out, if the event of that number made it one. */
  void remove(Object member, long maker) {
    int i = indexOf(member);
    if (makers[i] == maker) {
      makers[i] = NONE;
    }
  }

  /** Where something stands, or would. */
  private int indexOf(Object member) {
    int mask = members.length - 1;
    int i = System.identityHashCode(member) & mask;
    while (members[i] != null && members[i] != member) {
      i = i + 1 & mask;
    }
    return i;
  }

  private void grow() {
    Object[] oldMembers = members;
    long[] oldMakers = makers;
    long[] longer = new long[oldMembers.length << 1];
    members = new Object[longer.length];
    makers = longer;
    for (int old = 0; old < oldMembers.length; old++) {
      if (oldMembers[old] != null) {
        int i = indexOf(oldMembers[old]);
        members[i] = oldMembers[old];
        makers[i] = oldMakers[old];
      }
    }
  }
}
