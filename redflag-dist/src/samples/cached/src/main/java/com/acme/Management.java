package com.acme;

import org.springframework.transaction.annotation.Transactional;

public interface Management<T> {
  @Transactional
  void change(T id);
}
