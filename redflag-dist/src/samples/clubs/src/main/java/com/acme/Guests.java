package com.acme;

import org.springframework.data.jpa.repository.JpaRepository;

public interface Guests extends JpaRepository<Guest, Long> {
  int countByName(String name);

  int countByBadge(String badge);
}
