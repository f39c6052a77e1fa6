package dev.redflag.rows.call;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.instrument.config.NamePattern;
import dev.redflag.twins.shared.CodeRoles;
import java.io.InputStream;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ServiceCallTest {
  record Price(int cents) {}

  static class Order {
    long id = 7;
    Price price = new Price(1);
    final List<Order> parts = new ArrayList<>();
  }

  interface Store {
    void save() throws SQLException;
  }

  static class JdbcStore implements Store {
    @Override
    public void save() throws SQLException {
      DriverManager.getConnection("jdbc:h2:mem:").close();
    }
  }

  static class FakeStore implements Store {
    @Override
    public void save() {}
  }

  static class Shop {
    private final Store store;

    Shop(Store store) {
      this.store = store;
    }

    void buy(Object argument) throws SQLException {
      store.save();
    }

    void greet(Object argument) {}
  }

  @Retention(RetentionPolicy.RUNTIME)
  @interface Transactional {
    boolean readOnly() default false;
  }

  @Retention(RetentionPolicy.RUNTIME)
  @Transactional
  @interface Writing {}

  interface Management<T> {
    @Transactional
    void change(T value) throws SQLException;
  }

  @Transactional(readOnly = true)
  static class Prices implements Management<Price> {
    @Override
    public void change(Price value) {}

    public void change(String overload) {}

    @Writing
    public void composed(Object argument) {}
  }

  private final CodeRoles roles = new CodeRoles(NamePattern.of(""));

  @BeforeEach
  void assignRoles() {
    for (Class<?> type :
        List.of(Price.class, Order.class, Store.class, JdbcStore.class, Shop.class)) {
      roles.assign(type.getName(), false);
    }
    roles.assign(FakeStore.class.getName(), true);
  }

  private ServiceCall call(Store store, String method, Object argument) {
    return ServiceCall.ofTest(
        roles,
        new Shop(store),
        Shop.class,
        method + "(Ljava/lang/Object;)V",
        new Object[] {argument});
  }

  @Test
  void onlyACallThatReachesADatabaseThroughItsObjectsIsRehearsed() {
    assertThat(call(new JdbcStore(), "buy", "").whyNoCandidate(false)).isNull();
    assertThat(call(new JdbcStore(), "greet", "").whyNoCandidate(false)).contains("cannot follow");
    assertThat(call(new FakeStore(), "buy", "").whyNoCandidate(false)).contains("cannot follow");
  }

  private static boolean isReadOnly(String signature) {
    return SpringTransactions.isReadOnly(TransactionMarks.of(Prices.class, signature));
  }

  @Test
  void theAnnotationOfAnOverriddenMethodPrecedesThatOfTheClass() {
    assertThat(isReadOnly("change(Ljava/lang/Object;)V")).isFalse();
    assertThat(isReadOnly("change(Ldev/redflag/rows/call/ServiceCallTest$Price;)V")).isFalse();
    assertThat(isReadOnly("composed(Ljava/lang/Object;)V")).isFalse();
    assertThat(isReadOnly("change(Ljava/lang/String;)V")).isTrue();
  }

  @Test
  void aMethodThatHasWrittenIsACandidateWhateverItsCodeShows() {
    assertThat(call(new FakeStore(), "buy", "").whyNoCandidate(true)).isNull();
  }

  @Test
  void aCallWithAStreamIsNamedInsteadOfConsumingIt() {
    assertThat(
            call(new JdbcStore(), "buy", List.of(InputStream.nullInputStream()))
                .obstacle(List.of()))
        .contains("stream");
  }

  @Test
  void aCopyHasItsOwnMutablePartsAndKeepsCyclesAndConstants() {
    Order order = new Order();
    order.parts.add(order);
    Order copy = (Order) new ArgumentCopies(roles).of(order);
    assertThat(copy).isNotSameAs(order);
    assertThat(copy.id).isEqualTo(7);
    assertThat(copy.price).isSameAs(order.price);
    assertThat(copy.parts).isNotSameAs(order.parts).singleElement().isSameAs(copy);
  }
}
