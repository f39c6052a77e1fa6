/** Two threads initialize a type and its subtype. Usage: {@code Interfaces NAME}. */
public class Interfaces {
  interface Shape {
    Shape UNIT = new Circle();

    default int sides() {
      return 0;
    }
  }

  static class Circle implements Shape {}

  interface Animal {
    Animal ANY = new Puppy();

    default void run() {}
  }

  interface Pet extends Animal {}

  static class Dog implements Pet {}

  static class Puppy extends Dog {}

  /** Without a default method, it is not initialized with the classes that implement it. */
  interface Plain {
    Plain ANY = new Simple();

    void run();
  }

  static class Simple implements Plain {
    public void run() {}
  }

  /** An interface is never initialized with the interfaces that extend it. */
  interface Upper {
    Object ANY = Lower.OWN;

    default void run() {}
  }

  interface Lower extends Upper {
    Object OWN = new Object();
  }

  public static void main(String[] args) throws Exception {
    Thread other = new Thread(() -> subtype(args[0]));
    other.start();
    supertype(args[0]);
    other.join();
  }

  static Object subtype(String name) {
    if (name.equals("direct")) return new Circle();
    if (name.equals("inherited")) return new Puppy();
    return name.equals("abstract") ? new Simple() : Lower.OWN;
  }

  static Object supertype(String name) {
    if (name.equals("direct")) return Shape.UNIT;
    if (name.equals("inherited")) return Animal.ANY;
    return name.equals("abstract") ? Plain.ANY : Upper.ANY;
  }
}
