package dev.redflag.invisible;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringReader;
import java.io.StringWriter;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;

/** Calls JDK methods with a synchronized block until HotSpot compiles them. */
public final class HotMonitors {
  private HotMonitors() {}

  public static void main(String[] args) throws IOException {
    Map<Integer, Integer> map = Collections.synchronizedMap(new HashMap<>());
    char[] text = new char[2];
    for (int i = 0; i < 20_000; i++) {
      map.put(0, new BufferedReader(new StringReader("abc"), 4).read(text, 0, 2));
      new PrintWriter(new StringWriter()).write(text, 0, map.get(0));
    }
  }
}
