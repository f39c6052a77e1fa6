package dev.redflag.twins.round;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WaitsTest {
  @ParameterizedTest
  @CsvSource({
    "BLOCKED, java.util.Map#compute app.Plans#get, app.Plans#parse java.util.Map#compute app.Plans#get, OBSERVER",
    "BLOCKED, app.Log#line, app.Plans#get, LOCK",
    "WAITING, lib.Cache#await app.Plans#get, app.Plans#parse lib.Cache#load app.Plans#get, LOCK",
    "WAITING, lib.Client#await app.Plans#get, app.Plans#get, OTHER",
    "TIMED_WAITING, java.lang.Object#wait db.JdbcStatement#executeUpdate, app.Plans#get, ROW_LOCK",
    "RUNNABLE, sun.nio.ch.Net#poll db.PgStatement#execute, app.Plans#get, DATABASE_SERVER",
    "RUNNABLE, db.DbException#get db.JdbcStatement#execute, app.Plans#get, ROW_LOCK",
    "RUNNABLE, db.Parser#parse db.JdbcStatement#execute, app.Plans#get, OTHER",
    "RUNNABLE, sun.nio.ch.Net#poll lib.Client#send, app.Plans#get, OTHER"
  })
  void aPartnerThatCannotComeIsRecognized(
      Thread.State state, String theirs, String mine, Waits.Kind expected) {
    assertThat(Waits.kindOf(state, stackOf(theirs), stackOf(mine), name -> name.startsWith("app.")))
        .isEqualTo(expected);
  }

  private static List<StackTraceElement> stackOf(String frames) {
    int nativeLine = -2;
    return Stream.of(frames.split(" ", -1))
        .map(frame -> frame.split("#", 2))
        .map(
            name ->
                new StackTraceElement(
                    name[0], name[1], null, name[0].startsWith("sun.") ? nativeLine : 1))
        .toList();
  }
}
