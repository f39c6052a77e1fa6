package dev.redflag.fleet.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.fleet.StoreAddress;
import dev.redflag.testkit.postgres.PostgresServer;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Overloads a PostgreSQL server that has the default limit of 100 connections. */
@Tag("postgresql")
class PostgresLoadTest {
  private static final int JVMS = 1_000;
  private static final int RUNS = 2_000;

  @Test
  void everyResultOfAThousandJvmsArrives(@TempDir Path folder) throws Exception {
    try (PostgresServer server = PostgresServer.start(folder)) {
      StoreAddress address =
          StoreAddress.of(server.url(), Map.of(StoreAddress.USER, PostgresServer.USER)::get);
      Simulation.Result result =
          new Simulation(address, new Simulation.Settings(JVMS, RUNS, 2_000, 10, 0.5, 1)).run();
      System.out.printf(
          "%d of %d runs acknowledged in %.1f s, %d unanswered, %d deferred; asking %s; reporting %s; last failure: %s%n",
          result.acknowledged().size(),
          RUNS,
          result.seconds(),
          result.unanswered(),
          result.deferred(),
          result.asking(),
          result.telling(),
          result.trouble());

      server.kill();
      server.startAnew();

      assertThat(result.acknowledged()).hasSize(RUNS);
      assertThat(endedRuns(server)).containsAll(result.acknowledged());
    }
  }

  private static Set<String> endedRuns(PostgresServer server) throws SQLException {
    Set<String> runs = new HashSet<>();
    try (Connection connection = server.connect();
        Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery("select id from run where ended_at is not null")) {
      while (rows.next()) {
        runs.add(rows.getString(1));
      }
    }
    return runs;
  }
}
