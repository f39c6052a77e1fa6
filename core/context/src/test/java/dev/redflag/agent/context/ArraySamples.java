package dev.redflag.agent.context;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Code whose lines the tests of this package analyze. It never runs. */
final class ArraySamples {
  static final class Frame {
    final int[] pixels;

    Frame(int[] pixels) {
      this.pixels = pixels;
    }

    int[] pixels() {
      return pixels;
    }
  }

  static final class Builder {
    final int[] pixels = new int[1];

    void set() {
      pixels[0] = 7;
    }

    Frame build() {
      return new Frame(pixels);
    }
  }

  final List<String> dishes = new ArrayList<>();
  Frame latest = new Frame(new int[1]);
  int[] plain = new int[1];

  void publish(int[] pixels) {
    latest = new Frame(pixels);
  }

  static void paint(int[] pixels) {
    pixels[0] = 7;
  }

  void before() {
    int[] pixels = new int[1];
    pixels[0] = 7;
    publish(pixels);
  }

  void beforeInLoop() {
    for (int i = 0; i < 2; i++) {
      int[] pixels = plain.clone();
      pixels[0] = 7;
      publish(pixels);
    }
  }

  void beforeByHelper() {
    int[] pixels = new int[1];
    paint(pixels);
    publish(pixels);
  }

  void beforeByJdk() {
    int[] pixels = new int[1];
    Arrays.fill(pixels, 7);
    publish(pixels);
  }

  void after() {
    int[] pixels = new int[1];
    publish(pixels);
    pixels[0] = 7;
  }

  void afterInLoop() {
    int[] pixels = new int[1];
    for (int i = 0; i < 2; i++) {
      pixels[0] = 7;
      publish(pixels);
    }
  }

  void afterByHelper() {
    int[] pixels = new int[1];
    latest = new Frame(pixels);
    paint(pixels);
  }

  void throughTheField() {
    latest.pixels()[0] = 7;
  }

  int readField() {
    return latest.pixels[0];
  }

  int readGetter() {
    return latest.pixels()[0];
  }

  int readPlain() {
    return plain[0];
  }

  void addToField(List<String> other) {
    dishes.addAll(other);
  }

  void addFromField(List<String> other) {
    other.addAll(dishes);
  }
}
