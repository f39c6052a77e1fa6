package com.acme;

import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

@Service
public class RenameService {
  private final Guests guests;

  public RenameService(Guests guests) {
    this.guests = guests;
  }

  /** It writes only at the end of its transaction. */
  @Transactional
  public void racyAppend(long id) {
    guests.findById(id).orElseThrow().name += "!";
  }
}
