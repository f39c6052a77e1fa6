package com.acme;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;

@ApplicationScoped
public class Subscriptions {
  @Transactional
  public boolean racyAdd(String reader) {
    if (Subscription.count("reader", reader) > 0) {
      return false;
    }
    Subscription added = new Subscription();
    added.reader = reader;
    added.persist();
    return true;
  }

  /** It needs its caller's transaction, and an existing row. */
  @Transactional(Transactional.TxType.MANDATORY)
  public void racyRename(long id) {
    Subscription.<Subscription>findById(id).reader += "!";
  }
}
