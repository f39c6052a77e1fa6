package subject;

/** Reads arrays of references, one of which the JIT compiler sees as a constant. */
public final class ConstantTables {
  private static final String[] NAMES = {"a", "b"};

  private ConstantTables() {}

  static String fromTable(int[] indexes) {
    return NAMES[indexes[0]];
  }

  static String fromArgument(String[] names, int[] indexes) {
    return names[indexes[0]];
  }
}
