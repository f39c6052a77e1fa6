import org.joda.time.DateTimeZone;
import org.joda.time.tz.FixedDateTimeZone;

/** JodaOrg/joda-time#171: the initializer of a class needs its subclass. */
public class JodaZones {
  public static void main(String[] arguments) throws InterruptedException {
    Together.run(() -> DateTimeZone.UTC.getID(), () -> new FixedDateTimeZone("Z", "Z", 0, 0));
  }
}
