import com.hazelcast.config.Config;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.instance.impl.HazelcastInstanceProxy;
import com.hazelcast.instance.impl.Node;
import com.hazelcast.internal.util.ConcurrentReferenceHashMap;
import com.hazelcast.map.IMap;
import com.hazelcast.map.impl.MapService;
import com.hazelcast.map.impl.querycache.NodeQueryCacheContext;
import com.hazelcast.map.impl.querycache.publisher.PublisherContext;
import com.hazelcast.topic.ITopic;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

/** One member of Hazelcast: a map with entry processing and locks, a queue and a topic. */
public final class Grid {
  private static final int WORKERS = 4;
  private static final int STEPS = 150;

  public static void main(String[] args) throws InterruptedException {
    Config config = new Config("grid");
    config.setProperty("hazelcast.phone.home.enabled", "false");
    config.setProperty("hazelcast.logging.type", "none");
    config.setProperty("hazelcast.socket.bind.any", "false");
    config.getNetworkConfig().getInterfaces().setEnabled(true).addInterface("127.0.0.1");
    config.getNetworkConfig().getJoin().getAutoDetectionConfig().setEnabled(false);
    config.getNetworkConfig().getJoin().getMulticastConfig().setEnabled(false);
    HazelcastInstance grid = Hazelcast.newHazelcastInstance(config);
    IMap<String, Long> counts = grid.getMap("counts");
    ITopic<Long> topic = grid.getTopic("news");
    AtomicLong heard = new AtomicLong();
    CountDownLatch messages = new CountDownLatch(WORKERS * STEPS);
    topic.addMessageListener(
        message -> {
          heard.addAndGet(message.getMessageObject());
          messages.countDown();
        });
    ExecutorService pool = Executors.newFixedThreadPool(WORKERS);
    for (int i = 0; i < WORKERS; i++) {
      int worker = i;
      pool.execute(() -> work(worker, counts, topic));
    }
    pool.shutdown();
    pool.awaitTermination(5, TimeUnit.MINUTES);
    messages.await();
    for (int i = 0; i < 5; i++) {
      System.out.println("key " + i + ": " + counts.get("key " + i));
    }
    System.out.println("heard: " + heard.get());
    raceOnQueryCacheContext(((HazelcastInstanceProxy) grid).getOriginal().node);
    Hazelcast.shutdownAll();
    raceOnReferenceMap();
    System.exit(0);
  }

  /**
   * Triggers the race between a context's constructor and the task that it schedules. For the
   * member's own context, the rest of the start-up usually adds a happens-before edge.
   */
  private static void raceOnQueryCacheContext(Node node) {
    MapService maps = node.getNodeEngine().getService(MapService.SERVICE_NAME);
    AtomicBoolean hasRead = new AtomicBoolean();
    new NodeQueryCacheContext(maps.getMapServiceContext()) {
      @Override
      public PublisherContext getPublisherContext() {
        PublisherContext context = super.getPublisherContext();
        hasRead.setOpaque(true);
        return context;
      }
    };
    while (!hasRead.getOpaque()) {
      Thread.yield();
    }
  }

  /**
   * Triggers the two intended races of Hazelcast's reference map. The member reaches them only
   * under rare schedules, so a comparison of two runs would otherwise depend on luck.
   */
  private static void raceOnReferenceMap() throws InterruptedException {
    Map<String, String> map = new ConcurrentReferenceHashMap<>();
    map.put("key", "value");
    // Opaque accesses fix the schedule without adding a happens-before edge.
    AtomicBoolean hasRead = new AtomicBoolean();
    Thread writer =
        new Thread(
            () -> {
              while (!hasRead.getOpaque()) {
                Thread.yield();
              }
              map.remove("key");
            });
    writer.start();
    String value = map.get("key");
    int size = map.size();
    hasRead.setOpaque(true);
    writer.join();
    System.out.println("reference map: " + value + ", size " + size + ", then " + map.size());
  }

  private static void work(int worker, IMap<String, Long> counts, ITopic<Long> topic) {
    for (int i = 0; i < STEPS; i++) {
      String key = "key " + i % 5;
      if (worker % 2 == 0) {
        counts.lock(key);
        try {
          counts.merge(key, 1L, Long::sum);
        } finally {
          counts.unlock(key);
        }
      } else {
        counts.executeOnKey(
            key,
            entry -> {
              entry.setValue(entry.getValue() == null ? 1L : entry.getValue() + 1);
              return null;
            });
      }
      topic.publish((long) i);
    }
  }
}
