package shop;

import java.text.SimpleDateFormat;
import java.util.Date;
import java.util.HashMap;
import java.util.Map;

/** Planted: a counter, a map and a date format that every caller shares without a lock. */
@jakarta.inject.Singleton
public class QuoteService {
  private final Map<String, Integer> prices = new HashMap<>();
  private final SimpleDateFormat day = new SimpleDateFormat("yyyy-MM-dd");
  private int served;

  public String quote(String item) {
    served++;
    prices.putIfAbsent(item, item.length());
    return item + " " + prices.get(item) + " " + day.format(new Date(0));
  }
}
