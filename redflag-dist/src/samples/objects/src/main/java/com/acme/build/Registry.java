package com.acme.build;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.Multimap;
import java.text.DecimalFormat;
import java.util.HashMap;
import java.util.Map;
import org.apache.commons.collections4.map.LRUMap;

/** Shares objects that are not thread-safe. */
public class Registry {
  private final Map<String, String> names = new HashMap<>();
  private final Map<String, String> aliases = new HashMap<>();
  private final LRUMap<String, String> recent = new LRUMap<>(4);
  private final Multimap<String, String> tags = ArrayListMultimap.create();
  private final DecimalFormat format = new DecimalFormat("0.00");
  private final int[] slots = new int[4];

  public void name(String key) {
    names.put(key, key);
    names.size();
  }

  public void alias(String key) {
    aliases.put(key, key);
  }

  public void touch(String key) {
    recent.put(key, key);
  }

  public void tag(String key) {
    tags.put(key, key);
  }

  public String format(double value) {
    return format.format(value);
  }

  public void zähle() {
    slots[1]++;
  }
}
