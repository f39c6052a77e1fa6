package com.acme;

import jakarta.persistence.EntityManager;
import jakarta.persistence.LockModeType;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jooq.DSLContext;
import org.jooq.impl.DSL;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.security.access.prepost.PreAuthorize;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Isolation;
import org.springframework.transaction.annotation.Transactional;

/** Each method whose name starts with "racy" races with itself. */
@Service
@Transactional
public class ClubService {
  @Autowired EntityManager store;
  @Autowired Guests guests;
  @Autowired ClubMapper mapper;
  @Autowired JdbcTemplate jdbc;
  @Autowired DSLContext jooq;
  @Autowired Outside outside;

  /** It saves its argument, which then has a key. */
  public void racyEnrol(Guest guest) {
    if (guests.countByName(guest.name) > 0) {
      throw new IllegalStateException("enrolled already");
    }
    guests.save(guest);
    outside.mail(guest.name);
  }

  /** The monitor is released after the insert, but before the commit. */
  public synchronized void racyEnrolInMonitor(String name) {
    racyEnrol(Guest.named(name));
  }

  @PreAuthorize("hasRole('USER')")
  public void racyEnrolUser() {
    racyEnrol(Guest.named(SecurityContextHolder.getContext().getAuthentication().getName()));
  }

  public void racyLike(long id) {
    store.find(Club.class, id).likes++;
  }

  public void racyLikeWithMyBatis(long id) {
    mapper.setLikes(id, mapper.likes(id) + 1);
  }

  public void racyEnrolInBatch(String name) {
    if (jdbc.queryForObject("select count(*) from guest where name = ?", Integer.class, name)
        == 0) {
      jdbc.batchUpdate(
          "insert into guest (name) values (?)", List.of(new Object[] {name}, new Object[] {name}));
    }
  }

  public void racyEnrolWithJooq(String name) {
    if (jooq.fetchCount(DSL.table("guest"), DSL.field("name").eq(name)) == 0) {
      jooq.insertInto(DSL.table("guest"), DSL.field("name"))
          .values(name)
          .returningResult(DSL.field("id"))
          .fetch();
    }
  }

  public void enrolUnderMockedLock(String name) {
    if (outside.tryLock(name)) {
      racyEnrol(Guest.named(name));
    }
  }

  @Transactional(isolation = Isolation.SERIALIZABLE)
  public void enrolSerializably(String name) {
    racyEnrol(Guest.named(name));
  }

  public void issueBadge(String badge) {
    if (guests.countByBadge(badge) == 0) {
      Guest guest = new Guest();
      guest.badge = badge;
      guests.save(guest);
    }
  }

  public void addSeat(long id) {
    store.find(Club.class, id, LockModeType.PESSIMISTIC_WRITE).seats++;
  }

  public void vote(long id) {
    store
        .createQuery("update Club set likes = likes + 1 where id = ?1")
        .setParameter(1, id)
        .executeUpdate();
  }

  public void pay(long id) {
    store.find(Purse.class, id).coins--;
  }

  public void rename(long id) {
    Club club = store.find(Club.class, id);
    club.name = UUID.randomUUID().toString();
    club.changed = Instant.now();
  }

  public long openClub() {
    return store.merge(new Club()).id;
  }

  public long openPurse() {
    return store.merge(new Purse()).id;
  }

  @Transactional(readOnly = true)
  public <T> T find(Class<T> type, long id) {
    return store.find(type, id);
  }
}
