// row: 23, 27
// variable: dev.redflag.corpus.race.varhandles.OneSiteManyFields.plain
// variable: dev.redflag.corpus.race.varhandles.OneSiteManyFields.declared
// trace: none
package dev.redflag.corpus.race.varhandles;

import dev.redflag.corpus.Threads;
import dev.redflag.invisible.Barrier;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;

/** A read by handle does not stand for that of another field at its site, nor of a later epoch. */
public class OneSiteManyFields {
  int other;
  int plain;
  volatile int declared;
  volatile boolean published;

  static VarHandle handle(String field) throws ReflectiveOperationException {
    return MethodHandles.lookup().findVarHandle(OneSiteManyFields.class, field, int.class);
  }

  void read(VarHandle[] fields) {
    for (VarHandle field : fields) {
      int seen = (int) field.get(this); // label: read
    }
  }

  public static void main(String[] args) throws Exception {
    OneSiteManyFields shared = new OneSiteManyFields();
    VarHandle[] fields = {handle("other"), handle("plain"), handle("declared")};
    Threads.run(
        () -> {
          shared.read(fields);
          shared.published = true;
          shared.read(fields);
          Barrier.signal(1);
        },
        () -> {
          Barrier.await(1);
          if (shared.published) {
            shared.plain = 1; // race with: read
            shared.declared = 1; // race with: read
          }
        });
  }
}
