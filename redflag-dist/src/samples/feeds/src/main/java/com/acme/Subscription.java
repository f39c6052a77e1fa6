package com.acme;

import io.quarkus.hibernate.orm.panache.PanacheEntityBase;
import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;
import jakarta.persistence.TableGenerator;

/** Hibernate reserves its keys from a table, a few at a time. */
@Entity
public class Subscription extends PanacheEntityBase {
  @Id
  @GeneratedValue(strategy = GenerationType.TABLE, generator = "keys")
  @TableGenerator(name = "keys", allocationSize = 3)
  public Long id;

  public String reader;
}
