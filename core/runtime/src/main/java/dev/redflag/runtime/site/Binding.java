package dev.redflag.runtime.site;

import dev.redflag.runtime.shadow.Slot;
import dev.redflag.runtime.shadow.TableShadow;
import dev.redflag.runtime.sync.SyncObject;
import jdk.internal.vm.annotation.Stable;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Where the field of a site has its shadow. It is resolved when the site first executes. */
@NullMarked
public final class Binding {
  /** The class that declares the field, if it was woven. */
  @Stable public final @Nullable ClassRecord declaring;

  /** The field as declared, if it is known. */
  @Stable public final @Nullable FieldRecord field;

  /** The binary name of the declaring class, for reports. */
  public final String declaringName;

  /** The offset of the injected field that holds the object's read sets, or -1. */
  public final long sideOffset;

  /** The offset of the injected field that holds a volatile field's sync object, or -1. */
  public final long syncOffset;

  /** The position of the shadow, as a {@link Slot}. */
  public final long slot;

  /** The location in a table shadow, for static fields and for classes that were not woven. */
  public final int location;

  /** The shadow of the class's static fields, if the field is static. */
  public final @Nullable TableShadow statics;

  /** The sync object, if the field is static and volatile. */
  public final @Nullable SyncObject staticSync;

  Binding(
      @Nullable ClassRecord declaring,
      @Nullable FieldRecord field,
      String declaringName,
      long sideOffset,
      long syncOffset,
      long slot,
      int location,
      @Nullable TableShadow statics,
      @Nullable SyncObject staticSync) {
    this.declaring = declaring;
    this.field = field;
    this.declaringName = declaringName;
    this.sideOffset = sideOffset;
    this.syncOffset = syncOffset;
    this.slot = slot;
    this.location = location;
    this.statics = statics;
    this.staticSync = staticSync;
  }

  /** Returns a binding of the same field whose accesses are not checked. */
  Binding unchecked() {
    return new Binding(
        declaring,
        field,
        declaringName,
        sideOffset,
        syncOffset,
        Slot.UNTRACKED,
        location,
        null,
        null);
  }
}
