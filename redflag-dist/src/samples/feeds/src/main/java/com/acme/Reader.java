package com.acme;

import jakarta.enterprise.context.RequestScoped;

/** The user of a request. */
@RequestScoped
public class Reader {
  private String name;

  String name() {
    return name;
  }

  void setName(String name) {
    this.name = name;
  }
}
