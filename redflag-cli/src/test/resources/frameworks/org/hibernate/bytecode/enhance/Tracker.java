package org.hibernate.bytecode.enhance;

import java.util.ArrayList;
import java.util.List;

/** Stands for the object in which Hibernate notes the changed properties of one entity. */
public class Tracker {
  private final List<String> names = new ArrayList<>();
  private int changes;

  public void add(String name) {
    changes++;
    names.add(name);
  }
}
