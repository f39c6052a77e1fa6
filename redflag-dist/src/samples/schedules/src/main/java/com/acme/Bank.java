package com.acme;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

public class Bank {
  private final Map<String, Integer> balances = new ConcurrentHashMap<>();
  private final Object accounts = new Object();
  private final Object ledger = new Object();
  private int limit;

  public void setLimit(int value) {
    limit = value;
    synchronized (ledger) {
      Thread.onSpinWait();
    }
  }

  public int limit() {
    synchronized (ledger) {
      Thread.onSpinWait();
    }
    return limit;
  }

  public void pay() {
    synchronized (accounts) {
      synchronized (ledger) {
        Thread.onSpinWait();
      }
    }
  }

  public void audit() {
    synchronized (ledger) {
      synchronized (accounts) {
        Thread.onSpinWait();
      }
    }
  }

  public void deposit(String account) {
    balances.put(account, balances.getOrDefault(account, 0) + 1);
  }
}
