package com.acme;

import org.springframework.stereotype.Component;

/** The tests mock it. */
@Component
public class Outside {
  public void mail(String name) {
    System.out.println("REAL MAIL");
  }

  public boolean tryLock(String name) {
    throw new IllegalStateException("no lock server");
  }
}
