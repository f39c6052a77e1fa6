package dev.redflag.instrument.link;

import dev.redflag.runtime.site.ClassRecord;
import dev.redflag.runtime.site.Site;

/** Something that instrumented code names by a number that is valid in one JVM only. */
public sealed interface Target {
  /** A site, which gets its id when the class is linked. */
  record OfSite(Site site) implements Target {}

  /** An instrumented class. */
  record OfClass(ClassRecord record) implements Target {}

  /** A method of non-thread-safe JDK objects, by its number in this JVM. */
  record OfStateMethod(int number) implements Target {}

  /**
   * One effect of a call on the elements of an array.
   *
   * @param index the position among the call's effects
   * @param number the number of the effect in this JVM
   */
  record OfArrayEffect(
      int opcode, String owner, String name, String descriptor, int index, int number)
      implements Target {}

  /** A call of a JDK method that has no rule, at a position in the form of a stack frame. */
  record OfUnmodelledCall(String method, String position) implements Target {}

  /** An id that a feature passes to its hooks, by its position among those of the class. */
  record OfHookNumber(int ordinal) implements Target {}
}
