package com.acme.db;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Service;

@Service
public class Statements {
  @Autowired JdbcTemplate sql;
  private int printed;
  private int audited;

  public String print(long id) {
    return ++printed
        + ": "
        + sql.queryForObject("select cents from wallet where id = ?", Integer.class, id);
  }

  public String audit(long id) {
    return ++audited
        + ": "
        + sql.queryForObject("select count(*) from wallet where id = ?", Integer.class, id);
  }
}
