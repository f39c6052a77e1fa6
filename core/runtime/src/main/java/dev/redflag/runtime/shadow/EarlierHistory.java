package dev.redflag.runtime.shadow;

import org.jspecify.annotations.NullMarked;

/** Holds the history that an array or JDK object has before it gets a table entry. */
@NullMarked
public interface EarlierHistory {
  /** Moves an object's history into its new shadow, which no other thread can see yet. */
  void moveTo(TableShadow shadow, Object object);

  /** Drops the history of every object that a collection has found dead. */
  void sweepAll();
}
