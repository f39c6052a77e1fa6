package com.acme;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/** Each method can lose an update. */
@Service
@Transactional(readOnly = true)
public class Clubs implements Management<Integer> {
  @PersistenceContext private EntityManager entities;
  private final Likes likes;
  private final Cache<Integer, Integer> cache = Caffeine.newBuilder().build();

  Clubs(Likes likes) {
    this.likes = likes;
  }

  @Transactional
  public void likeInSecondLevel(int id) {
    entities.find(Club.class, id).likes++;
  }

  @Transactional
  public void likeWithCachePut(int id) {
    likes.store(id, likes.find(id) + 1);
  }

  @Transactional
  public void likeWithCaffeine(int id) {
    Integer known = cache.getIfPresent(id);
    cache.put(id, likes.store(id, (known == null ? likes.read(id) : known) + 1));
  }

  @Override
  public void change(Integer id) {
    entities.find(Club.class, id).likes++;
  }

  /** H2 ignores that its transaction is read-only. */
  public void likeWhileReadOnly(int id) {
    likes.store(id, likes.read(id) + 1);
  }
}
