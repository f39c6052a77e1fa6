/**
 * Correct: a release store and a volatile load of one int order a heap field. Argument: "direct" or
 * "array".
 */
public class RawFlag {
  static int payload;

  public static void main(String[] args) throws Exception {
    var field = sun.misc.Unsafe.class.getDeclaredField("theUnsafe");
    field.setAccessible(true);
    var unsafe = (sun.misc.Unsafe) field.get(null);
    Object base = args[0].equals("array") ? new byte[8] : null;
    long at = base != null ? sun.misc.Unsafe.ARRAY_BYTE_BASE_OFFSET : unsafe.allocateMemory(8);
    unsafe.putIntVolatile(base, at, 0);
    new Thread(
            () -> {
              payload = 1;
              unsafe.putOrderedInt(base, at, 1);
            })
        .start();
    while (unsafe.getIntVolatile(base, at) == 0) Thread.yield();
    System.exit(payload == 1 ? 0 : 1);
  }
}
