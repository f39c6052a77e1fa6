import java.util.concurrent.TimeUnit;
import javax.cache.integration.CompletionListenerFuture;

/** jsr107/jsr107spec#348: a spurious wake-up ends a timed wait. */
public class CacheFuture {
  public static void main(String[] arguments) throws Exception {
    CompletionListenerFuture loaded = new CompletionListenerFuture();
    new Thread(loaded::onCompletion, "loader").start();
    loaded.get(1, TimeUnit.HOURS);
  }
}
