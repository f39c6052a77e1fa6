package dev.redflag.instrument.link;

import dev.redflag.instrument.config.ArrayMethods;
import dev.redflag.instrument.config.CallTables;
import dev.redflag.instrument.config.StateMethods;
import org.jspecify.annotations.Nullable;

/** A view of the call tables that returns placeholders instead of this JVM's numbers. */
public final class RelocatingTables implements StateMethods, ArrayMethods {
  private final CallTables tables;
  private final Placeholders placeholders;

  private RelocatingTables(CallTables tables, Placeholders placeholders) {
    this.tables = tables;
    this.placeholders = placeholders;
  }

  /** Returns the tables for the emitters of one class. */
  public static CallTables of(CallTables tables, Placeholders placeholders) {
    RelocatingTables view = new RelocatingTables(tables, placeholders);
    return new CallTables(view, view);
  }

  @Override
  public int number(String owner, String name, String descriptor) {
    return placeholders.ofStateMethod(tables.states().number(owner, name, descriptor));
  }

  @Override
  public int numberOfAny(String name, String descriptor) {
    return placeholders.ofStateMethod(tables.states().numberOfAny(name, descriptor));
  }

  @Override
  public int @Nullable [] arguments(String owner, String name, String descriptor) {
    int[] entries = tables.states().arguments(owner, name, descriptor);
    if (entries == null) {
      return null;
    }
    int[] relocated = new int[entries.length];
    for (int i = 0; i < entries.length; i++) {
      relocated[i] = placeholders.ofStateMethod(entries[i]);
    }
    return relocated;
  }

  @Override
  public @Nullable Call find(int opcode, String owner, String name, String descriptor) {
    Call call = tables.arrays().find(opcode, owner, name, descriptor);
    if (call == null) {
      return null;
    }
    int[] relocated = new int[call.numbers().length];
    for (int i = 0; i < relocated.length; i++) {
      int number = call.numbers()[i];
      Target effect = new Target.OfArrayEffect(opcode, owner, name, descriptor, i, number);
      relocated[i] = Placeholders.withNumber(number, placeholders.of(effect));
    }
    return new Call(call.effects(), relocated, call.ofObjects());
  }
}
