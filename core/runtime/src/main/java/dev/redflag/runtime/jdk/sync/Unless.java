package dev.redflag.runtime.jdk.sync;

import dev.redflag.runtime.memory.Memory;
import dev.redflag.runtime.memory.NamedField;
import dev.redflag.runtime.thread.CallFrame;
import dev.redflag.runtime.thread.ThreadState;

/** A step that depends on a field of the receiver; either branch may be null. */
record Unless(FieldTest test, NamedField field, Step then, Step otherwise) implements Step {
  Unless(FieldTest test, Step then, Step otherwise) {
    this(test, new NamedField(test.field()), then, otherwise);
  }

  @Override
  public void run(ThreadState t, CallFrame f) {
    int value = Memory.U.getIntVolatile(f.self, field.offsetIn(f.self));
    Step taken = test.holds(value) ? otherwise : then;
    if (taken != null) {
      taken.run(t, f);
    }
  }
}
