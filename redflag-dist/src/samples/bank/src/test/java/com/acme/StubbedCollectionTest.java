package com.acme;

import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import java.util.ArrayList;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A real store returns an ArrayList too. */
class StubbedCollectionTest {
  Roster roster;

  @BeforeEach
  void create() {
    Roster.Store store = mock(Roster.Store.class);
    when(store.members()).thenReturn(new ArrayList<>());
    roster = new Roster(store);
  }

  @Test
  void joins() {
    roster.join("ann");
  }
}
