package com.acme;

import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.Id;
import java.time.Instant;

@Entity
public class Club {
  @Id @GeneratedValue public Long id;
  public String name;
  public int likes;
  public int seats;
  public Instant changed;
}
