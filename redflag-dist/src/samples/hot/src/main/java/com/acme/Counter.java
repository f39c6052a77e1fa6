package com.acme;

public class Counter {
  private int count;

  public void increment() {
    count++;
  }
}
