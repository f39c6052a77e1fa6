package shop;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/** Planted: a counter without a lock, behind a transactional proxy. */
@Service
@Transactional
public class OrderService {
  @Autowired JdbcTemplate database;
  private int placed;

  public void place(String item) {
    database.update("insert into orders values (?)", item);
    placed++;
  }

  public int count() {
    return database.queryForObject("select count(*) from orders", Integer.class);
  }
}
