package com.acme;

import org.springframework.cache.annotation.CachePut;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Repository;

@Repository
public class Likes {
  private final JdbcTemplate database;

  Likes(JdbcTemplate database) {
    this.database = database;
  }

  public int read(int id) {
    return database.queryForObject("select likes from club where id = ?", Integer.class, id);
  }

  @Cacheable("likes")
  public int find(int id) {
    return read(id);
  }

  @CachePut(cacheNames = "likes", key = "#id")
  public int store(int id, int likes) {
    database.update("update club set likes = ? where id = ?", likes, id);
    return likes;
  }
}
