import library.Library;

/** Passes two shared objects to static methods: one of the library, and one of the JDK. */
public final class StaticCalls {
  public static void main(String[] args) throws InterruptedException {
    Library.Style style = new Library.Style();
    StringBuilder page = new StringBuilder(100);
    Thread other = new Thread(() -> print(style, page));
    other.start();
    print(style, page);
    other.join();
  }

  static void print(Library.Style style, StringBuilder page) {
    Library.footer(style);
    stamp(page);
  }

  static void stamp(StringBuilder page) {
    Library.stamp(page);
  }
}
