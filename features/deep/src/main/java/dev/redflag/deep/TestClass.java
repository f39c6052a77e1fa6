package dev.redflag.deep;

import java.util.HashSet;
import java.util.Set;
import java.util.TreeSet;

/** The tests of one class that may be repeated, as the ordinary run has shown them. */
final class TestClass {
  final String name;
  final Set<String> tests = new TreeSet<>();

  /** The {@linkplain MethodMarks marks} of the methods that the class's tests have entered. */
  final Set<Integer> marks = new HashSet<>();

  boolean isConcurrent;
  long millis;

  TestClass(String name) {
    this.name = name;
  }
}
