package dev.redflag.detectors.multirace;

import dev.redflag.runtime.detector.AllocationListener;
import dev.redflag.runtime.shadow.TableShadow;
import dev.redflag.runtime.site.ClassRecord;
import dev.redflag.runtime.site.ClassRecords;
import dev.redflag.runtime.site.FieldSide;
import dev.redflag.runtime.site.SideAccess;
import dev.redflag.runtime.thread.ThreadState;
import dev.redflag.runtime.thread.Threads;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Divides each object and array into units, as the settings ask. That happens at the allocation if
 * instrumented code makes it, so that a warning can name the site, and otherwise at the first
 * access. A constructor may access its object, so the site announces the object to its thread, and
 * the constructor divides it.
 */
@NullMarked
final class UnitChoice implements AllocationListener {
  private final Granularity usual;
  private final MultiRaceSettings settings;
  private final boolean namesType;

  /** Null unless a setting names an allocation site. */
  private final @Nullable SelectedObjects selected;

  UnitChoice(Granularity usual, MultiRaceSettings settings) {
    this.usual = usual;
    this.settings = settings;
    this.namesType = settings.namesType();
    this.selected = settings.allocationSelectors().isEmpty() ? null : new SelectedObjects();
  }

  /** Returns true if every unit is one variable. */
  boolean isFinest() {
    return usual.isFinest() && !namesType && selected == null;
  }

  /** Returns the units of the object or array that a side belongs to. */
  MultiRaceUnits unitsOf(Object side, int site) {
    MultiRaceUnits known = MultiRaceUnits.find(side, site);
    return known != null ? known : divide(side, site, null);
  }

  private MultiRaceUnits divide(Object side, int site, @Nullable String origin) {
    MultiRaceUnits units = new MultiRaceUnits(side, granularityOf(side), origin);
    return (MultiRaceUnits) SideAccess.putUnit(side, site, units);
  }

  private Granularity granularityOf(Object side) {
    Object object = (namesType || selected != null) ? MultiRaceUnits.objectOf(side) : null;
    int selectors = (object == null || selected == null) ? 0 : selected.selectorsOf(object);
    return (object == null || (!namesType && selectors == 0))
        ? usual
        : settings.granularityOf(object.getClass().getTypeName(), selectors);
  }

  @Override
  public void arrayCreated(Object array, String site, int selectors) {
    select(array, selectors);
    ThreadState t = Threads.current();
    TableShadow shadow = t.inRuntime ? null : t.arrays.shadowOf(array);
    if (shadow != null && shadow.isKept()) {
      divide(shadow, 0, site);
    }
  }

  @Override
  public void constructing(String className, String site, int selectors) {
    MultiRaceThread thread = MultiRaceThread.of(Threads.current());
    thread.announcedClass = className;
    thread.announcedSite = site;
    thread.announcedSelectors = selectors;
  }

  @Override
  public void initialized(Object object) {
    MultiRaceThread thread = MultiRaceThread.of(Threads.current());
    if (thread.announcedClass == null
        || !thread.announcedClass.equals(object.getClass().getName())) {
      return;
    }
    thread.announcedClass = null;
    select(object, thread.announcedSelectors);
    long offset = sideOffsetOf(object.getClass());
    if (offset >= 0) {
      divide(new FieldSide(object, offset), 0, thread.announcedSite);
    }
  }

  private void select(Object object, int selectors) {
    if (selected != null && selectors != 0) {
      selected.add(object, selectors);
    }
  }

  /** Returns the offset of the injected field that holds an object's units, or -1. */
  private static long sideOffsetOf(Class<?> type) {
    for (Class<?> each = type; each != null; each = each.getSuperclass()) {
      ClassRecord record = ClassRecords.classRecord(each);
      if (record != null) {
        return record.offsets(each).side;
      }
    }
    return -1;
  }
}
