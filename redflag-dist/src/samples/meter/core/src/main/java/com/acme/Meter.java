package com.acme;

public class Meter {
  private int total;

  public synchronized void add() {
    total++;
  }

  public int total() {
    return total;
  }
}
