package dev.redflag.runtime.detector;

import org.jspecify.annotations.NullMarked;

/**
 * Receives the allocations at selected sites. The parameter {@code selectors} has one bit for each
 * selector that matches the site. All methods run in the allocating thread.
 */
@NullMarked
public interface AllocationListener {
  /** A selected site has created an array. */
  void arrayCreated(Object array, int selectors);

  /** A selected site is about to call a constructor of the class with this binary name. */
  void constructing(String className, int selectors);

  /** A constructor has called its superclass's constructor, wherever the object was allocated. */
  void initialized(Object object);
}
