package io.cairn.jdbc;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.cairn.api.DeadLetter;
import io.cairn.api.generator.Generator;
import io.cairn.local.LocalJob;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.Statement;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Rows that the database refuses reach a job's dead-letter sink in the same database. */
@Tag("slow")
class RefusedRowsInAJobTest {
  private static final String URL = "jdbc:h2:mem:refused-rows";

  record Amount(long id, long cents) {}

  @Test
  void eachRowThatOverflowsItsColumnIsOneDeadLetter() throws Exception {
    try (Connection connection = DriverManager.getConnection(URL);
        Statement sql = connection.createStatement()) {
      sql.execute("create table amounts (id bigint primary key, cents smallint)");
      sql.execute(
          "create table letters (kind text, operator text, position text, text text, reason text)");
      Database database = Database.at(URL);
      var amounts = Generator.of(n -> new Amount(n, n % 100 < 2 ? 99_999 : 1), Amount.class);

      LocalJob.run(
          (job, arguments) ->
              job.deadLetters("letters", database.insert(DeadLetter.class, "letters"))
                  .source("amounts", amounts.count(1_000))
                  .sink("out", database.insert(Amount.class, "amounts")),
          Map.of());

      try (ResultSet rows = sql.executeQuery("select count(*) from amounts")) {
        rows.next();
        assertEquals(980, rows.getInt(1));
      }
      try (ResultSet rows =
          sql.executeQuery(
              "select count(*), count(distinct position),"
                  + " min(kind), min(text), min(reason) from"
                  + " letters")) {
        rows.next();
        assertEquals(20, rows.getInt(1));
        assertEquals(20, rows.getInt(2));
        assertEquals("REFUSED", rows.getString(3));
      }
    }
  }
}
