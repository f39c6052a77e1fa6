package com.acme;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import java.util.UUID;

@Entity
public class Person {
  @Id String id = UUID.randomUUID().toString();
  String name;
}
