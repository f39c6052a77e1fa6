package dev.redflag.pairs.heap;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.IntConsumer;
import org.jspecify.annotations.NullMarked;

/** A value, parameter, field or array element, and the objects to which it may refer. */
@NullMarked
final class Pointer {
  /** The declared type, which filters the objects. */
  final String type;

  final BitSet objects = new BitSet();

  /** The objects that the listeners have not received yet. */
  final BitSet pending = new BitSet();

  final List<IntConsumer> listeners = new ArrayList<>(1);

  Pointer(String type) {
    this.type = type;
  }
}
