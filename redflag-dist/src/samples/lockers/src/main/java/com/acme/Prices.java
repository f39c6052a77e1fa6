package com.acme;

import java.text.DecimalFormat;

public class Prices {
  private static final DecimalFormat FORMAT = new DecimalFormat("0");

  public static String show(int price) {
    return FORMAT.format(price);
  }
}
