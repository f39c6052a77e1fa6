package shop;

/** Correct. */
@jakarta.inject.Singleton
public class TicketService {
  private long last;

  public synchronized long next() {
    return ++last;
  }
}
