package programs.model;

import static programs.model.Scenario.inTurn;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.ByteArrayInputStream;
import java.io.OutputStream;

/** Streams whose lock is no monitor in JDK 21. The byte array has no race, the chars have one. */
public class InternalLocks {
  public static void main(String[] args) throws Exception {
    BufferedInputStream in = new BufferedInputStream(new ByteArrayInputStream(new byte[64]));
    byte[] shared = new byte[4];
    inTurn(() -> in.read(shared, 0, 4), () -> in.read(shared, 0, 4));

    BufferedOutputStream out = new BufferedOutputStream(OutputStream.nullOutputStream());
    char[] unrelated = new char[1];
    inTurn(
        () -> {
          unrelated[0] = 'a';
          out.write(shared, 0, 4);
        },
        () -> {
          out.write(shared, 0, 4);
          unrelated[0] = 'b';
        });
  }
}
