import java.math.BigDecimal;
import java.util.concurrent.locks.ReentrantLock;

public class Rows {
  @interface Entity {}

  @interface Version {}

  @interface PostMapping {}

  @interface Lock {}

  @interface Select {
    String value();
  }

  enum Isolation {
    SERIALIZABLE
  }

  @interface Transactional {
    Isolation isolation();
  }

  @Entity
  static class Store {
    int hearts; // candidate: lost-update
    BigDecimal sales; // candidate: lost-update
    int rowLocked, selectedForUpdate, serializable, locked, inMonitor, fresh, copied, inBatch;

    void like() {
      hearts++;
    }
  }

  @Entity
  static class Purse {
    @Version int version;
    int coins;
  }

  static class Stock {
    private Integer reserved; // candidate: lost-update
    int neverStored;

    Integer getReserved() {
      return reserved;
    }

    void setReserved(Integer value) {
      reserved = value;
    }
  }

  static class Form {
    int attempts;
  }

  interface StockMapper {
    Stock select();

    void updateByKey(Stock row);
  }

  interface Stores {
    Store find();

    @Lock
    Store findLocked();

    @Select("select * from store for update")
    Store load();
  }

  public static class Controller {
    Stores stores;
    StockMapper stocks;
    ReentrantLock lock;

    @PostMapping
    public void like(Purse purse, Form form, Store other) {
      Store store = stores.find();
      store.like();
      store.sales = store.sales.add(BigDecimal.ONE);
      store.copied = other.copied + 1;
      new Store().fresh++;
      purse.coins--;
      form.attempts++;
      stocks.select().neverStored++;
    }

    @PostMapping
    public void reserve(int amount) {
      Stock stock = stocks.select();
      stock.setReserved(stock.getReserved() + amount);
      stocks.updateByKey(stock);
    }

    @PostMapping
    public void withRowLock() {
      stores.findLocked().rowLocked++;
    }

    @PostMapping
    public void withQuery() {
      stores.load().selectedForUpdate++;
    }

    @PostMapping
    @Transactional(isolation = Isolation.SERIALIZABLE)
    public void withIsolation() {
      stores.find().serializable++;
    }

    @PostMapping
    public void withLock() {
      lock.lock();
      stores.find().locked++;
      lock.unlock();
    }

    @PostMapping
    public synchronized void withMonitor() {
      stores.find().inMonitor++;
    }

    public void batch() {
      stores.find().inBatch++;
    }
  }
}
