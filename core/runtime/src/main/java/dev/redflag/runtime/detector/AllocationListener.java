package dev.redflag.runtime.detector;

import org.jspecify.annotations.NullMarked;

/**
 * Receives the program's allocations, in the allocating thread. The parameter {@code site} is the
 * text by which a setting can name the allocation site, and {@code selectors} has one bit for each
 * setting that does.
 */
@NullMarked
public interface AllocationListener {
  /** A site has created an array. */
  void arrayCreated(Object array, String site, int selectors);

  /** A site is about to call a constructor of the class with this binary name. */
  void constructing(String className, String site, int selectors);

  /** A constructor has called its superclass's constructor, wherever the object was allocated. */
  void initialized(Object object);
}
