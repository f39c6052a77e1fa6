// row: 65
// variable: java.util.ArrayList
// variable: java.util.HashMap
// variable: java.lang.StringBuilder
package dev.redflag.corpus.race.objects;

import dev.redflag.corpus.Threads;
import dev.redflag.invisible.Barrier;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** A format reads each object that it turns into text. */
public class Formats {
  static final List<String> list = new ArrayList<>();
  static final Map<String, String> map = new HashMap<>();
  static final StringBuilder builder = new StringBuilder();

  public static void main(String[] args) throws Exception {
    Threads.run(
        () -> {
          String text = String.format(Locale.ROOT, "%d%% %n%-8s", 1, list); // label: list
          text += "%2$S %1$d".formatted(1, map); // label: map
          System.out.printf("%s %b %<s%n", text, builder); // label: builder
          Barrier.signal(1);
        },
        () -> {
          Barrier.await(1);
          list.add("a"); // race with: list
          map.put("a", "b"); // race with: map
          builder.append("a"); // race with: builder
        });
  }
}
