/** A class initializer computes for far longer than any search lasts. */
public class EndlessInitializer {
  static class Table {
    static final int BITS = java.math.BigInteger.valueOf(7).pow(200_000_000).bitLength();
  }

  public static void main(String[] args) {
    System.out.println(Table.BITS);
  }
}
