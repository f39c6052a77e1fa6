import library.Library;

/** Fails only if a thread is preempted inside the library. */
public final class LastSeat {
  public static void main(String[] args) throws InterruptedException {
    Library.Seats seats = new Library.Seats();
    Thread other = new Thread(() -> seats.sell(), "other");
    other.start();
    seats.sell();
    other.join();
    if (seats.left() < 0) throw new AssertionError("sold twice");
  }
}
