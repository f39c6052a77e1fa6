import com.google.common.collect.Iterables;
import com.google.inject.Guice;
import com.google.inject.MembersInjector;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class QuotaTest {
  static final Quota QUOTA = Quota.INSTANCE;
  static final MembersInjector<Quota> INJECTOR =
      Guice.createInjector().getMembersInjector(Quota.class);
  static final AtomicBoolean IS_TAKEN = new AtomicBoolean();
  static final AtomicBoolean IS_SET = new AtomicBoolean();
  static int laterAccess;

  @Test
  void changesSettingsThroughLibraries() {
    if (!IS_TAKEN.getAndSet(true)) {
      INJECTOR.injectMembers(QUOTA);
      Iterables.addAll(Quota.USERS, List.of("ann"));
      laterAccess++; // A short history now lacks the stack traces of the writes.
      IS_SET.setOpaque(true);
    }
    while (!IS_SET.getOpaque()) {
      Thread.yield();
    }
    Quota.allows("ann");
  }
}
