package dev.redflag.runtime.hook;

import dev.redflag.runtime.jdk.objects.locations.StateChecks;
import dev.redflag.runtime.memory.Memory;
import dev.redflag.runtime.memory.NamedField;
import dev.redflag.runtime.race.DroppedChecks;
import dev.redflag.runtime.shadow.IdentityEntry;
import dev.redflag.runtime.shadow.IdentityTable;
import dev.redflag.runtime.shadow.ShadowRoom;
import dev.redflag.runtime.shadow.ShadowTable;
import dev.redflag.runtime.shadow.Sweeper;
import dev.redflag.runtime.shadow.TableShadow;
import dev.redflag.runtime.thread.ThreadState;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * Checks plain accesses to native memory segments. The shadows belong to the segment's session, so
 * memory that is freed and then allocated by another arena starts without a history.
 */
@NullMarked
public final class NativeSegmentChecks {
  private static final NamedField OWNER = new NamedField("owner");
  private static final Sessions SESSIONS = new Sessions();

  private static volatile boolean usesForeignPointers;

  private NativeSegmentChecks() {}

  /**
   * Records that the program accesses memory that native code has allocated. Such memory has the
   * global session, and can be freed and reused unobserved, so that session is no longer checked.
   */
  public static void expectForeignPointers() {
    usesForeignPointers = true;
  }

  static void check(
      ThreadState t, Object session, long address, long bytes, boolean write, int site) {
    if (Memory.U.getReference(session, OWNER.offsetIn(session)) != null) {
      return; // The arena is confined to this thread.
    } else if (usesForeignPointers && session.getClass().getName().endsWith("GlobalSession")) {
      DroppedChecks.foreignMemory++;
      return;
    }
    Pages pages = SESSIONS.get(session);
    for (long next = address; next < address + bytes; ) {
      int from = (int) (next % ShadowTable.PAGE_BYTES);
      int to = (int) Math.min(ShadowTable.PAGE_BYTES, from + (address + bytes - next));
      TableShadow shadow = ShadowTable.PAGES.get(pages.page(next / ShadowTable.PAGE_BYTES));
      StateChecks.checkSegmentBytes(t, shadow, write, from, to, site);
      if (!shadow.isKept()) {
        return; // The lack of memory has been counted.
      }
      next += to - from;
      if (next < address + bytes) {
        ShadowRoom.lookWhereGrown();
      }
    }
  }

  /** For each page of a session's memory, an object that its shadow is attached to. */
  private static final class Pages extends IdentityEntry {
    private final Map<Long, Object> byNumber = new HashMap<>();

    Pages(Object session, int hash) {
      super(session, hash);
    }

    synchronized Object page(long number) {
      Object page = byNumber.get(number);
      if (page == null) {
        page = new Object();
        byNumber.put(number, page);
      }
      return page;
    }
  }

  private static final class Sessions extends IdentityTable<Pages> {
    Sessions() {
      Sweeper.add(this);
    }

    @Override
    protected Pages create(Object session, int hash) {
      return new Pages(session, hash);
    }
  }
}
