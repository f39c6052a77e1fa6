package dev.redflag.benchmarks.real;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.redflag.benchmarks.Size;
import dev.redflag.benchmarks.SplitWork;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/** Jackson: all threads write and read JSON with one mapper. */
@NullMarked
public final class Jackson extends SplitWork {
  /** A separate class, so that listing the programs does not load Jackson. */
  private static final class Shared {
    static final ObjectMapper MAPPER = new ObjectMapper();
  }

  record Item(String name, int quantity, double price, Map<String, String> tags) {}

  record Order(long id, String customer, List<Item> items) {}

  @Override
  protected int jobs(Size size) {
    return size.pick(500, 5_000);
  }

  @Override
  protected boolean runJob(int job, Size size) throws IOException {
    List<Item> items = new ArrayList<>();
    for (int i = 0; i < 40; i++) {
      items.add(new Item("article " + (job + i), i, i * 0.25, Map.of("shelf", "s" + i % 7)));
    }
    Order order = new Order(job, "customer " + job % 97, items);
    return Shared.MAPPER
        .readValue(Shared.MAPPER.writeValueAsBytes(order), Order.class)
        .equals(order);
  }
}
