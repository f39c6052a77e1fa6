import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Whether a method overlaps itself depends on all of its callers. */
@Shop.Service
public class Rates {
  @interface PostMapping {}

  private final Map<String, Long> rates = new HashMap<>();
  private final Map<String, Long> fees = new HashMap<>();
  private long sweeps;
  private long offset;
  private long lines;
  private long visits;

  @Office.Scheduled
  void refresh() {
    rates.put("a", rates.size() + 1L);
    rates.clear();
  }

  @Office.PostConstruct
  void readFees() {
    fees.put("a", 1L);
    fees.clear();
  }

  @Office.Scheduled
  void sweep() {
    sweeps++;
  }

  @PostMapping
  public void refreshNow() {
    refresh();
    reload();
    count();
  }

  private void reload() {
    readFees();
  }

  public void tidy() {
    sweep();
  }

  @Office.Scheduled
  public void poll() {
    advance(1);
    List.of("line").forEach(line -> consume());
    count();
  }

  void advance(int rows) {
    offset += rows;
  }

  void consume() {
    lines++;
  }

  void count() {
    visits++;
  }
}
