package com.acme;

import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;
import jakarta.persistence.Version;

@Entity
public class Purse {
  @Id
  @GeneratedValue(strategy = GenerationType.TABLE)
  public Long id;

  @Version public int version;
  public int coins;
}
