// row: 65
package dev.redflag.corpus.norace.objects;

import dev.redflag.corpus.Threads;
import dev.redflag.invisible.Barrier;
import java.util.ArrayList;
import java.util.List;

/** A format does not read an argument that it skips, or only compares with null. */
public class Formats {
  static final List<String> list = new ArrayList<>();

  public static void main(String[] args) throws Exception {
    Threads.run(
        () -> {
          String text = String.format("%b %s", list, "a");
          text += "%2$s %<s %%s".formatted(list, "a");
          System.out.printf("%s%n", text, list);
          Barrier.signal(1);
        },
        () -> {
          Barrier.await(1);
          list.add("a");
        });
  }
}
