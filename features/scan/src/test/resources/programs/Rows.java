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

  @interface Modifying {
    boolean clearAutomatically() default false;
  }

  interface EntityManager {
    void detach(Object entity);
  }

  @Entity
  static class Song {
    int cleared, detached, neverFlushed;
    int savedAgain; // candidate: lost-update
    int loadedAgain; // candidate: lost-update
    int stillManaged; // candidate: lost-update
    int otherDetached; // candidate: lost-update

    void play() {
      detached++;
    }
  }

  interface Songs {
    Song find();

    void save(Object entity);

    @Modifying(clearAutomatically = true)
    void countAndClear();

    @Modifying
    void count();
  }

  public static class Player {
    Songs songs;
    EntityManager entities;

    @PostMapping
    public void afterClearing() {
      Song song = songs.find();
      songs.countAndClear();
      song.cleared++;
      songs.save(new Form());
    }

    @PostMapping
    public void afterDetaching() {
      Song song = songs.find();
      entities.detach(song);
      song.play();
    }

    @PostMapping
    public int onlyForTheResponse() {
      Song song = songs.find();
      songs.count();
      return ++song.neverFlushed;
    }

    @PostMapping
    public void saving() {
      Song song = songs.find();
      songs.countAndClear();
      song.savedAgain++;
      songs.save(song);
    }

    @PostMapping
    public void loading() {
      songs.countAndClear();
      songs.find().loadedAgain++;
    }

    @PostMapping
    public void flushing() {
      Song song = songs.find();
      songs.count();
      song.stillManaged++;
      songs.save(new Form());
    }

    @PostMapping
    public void detachingAnother(Song other) {
      Song song = songs.find();
      entities.detach(other);
      song.otherDetached++;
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
