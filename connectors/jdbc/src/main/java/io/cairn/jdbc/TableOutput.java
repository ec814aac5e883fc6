package io.cairn.jdbc;

import io.cairn.api.KeyBy;
import io.cairn.api.KeyedOutput;
import io.cairn.api.ReadableOutput;
import io.cairn.api.Serializers;
import io.cairn.api.Sink;
import java.io.IOException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Supplies the instances of a sink that writes to a table, and the key by which records are routed
 * to those instances. It also creates, reads and drops the temporary table for a trial. A trial
 * tests a job by running it several times and comparing the outputs.
 */
record TableOutput<T>(
    Database database, Writing writing, Function<T, Integer> keyHash, Supplier<Sink<T>> sink)
    implements Supplier<Sink<T>>, ReadableOutput, KeyedOutput<T> {
  @Override
  public Sink<T> get() {
    return sink.get();
  }

  @Override
  public Optional<KeyBy<T, ?>> outputKey() {
    return writing.keys().isEmpty()
        ? Optional.empty()
        : Optional.of(new KeyBy<>(keyHash, Serializers.integers()));
  }

  @Override
  public String place() {
    return writing.table();
  }

  /**
   * Creates the trial's table as an empty copy of the table named {@code model}. The copy has only
   * the columns that the job writes. Other columns are left out, because a generated value such as
   * a serial number would differ from run to run.
   */
  @Override
  public void makeLike(String model) throws SQLException, IOException {
    try (Connection connection = database.access().connect();
        Statement statement = connection.createStatement()) {
      Columns columns = Columns.of(connection, model);
      statement.execute(
          "create table %s as select %s from %s where 1 = 0"
              .formatted(place(), String.join(", ", columns.of(writing.components())), model));
      if (!writing.keys().isEmpty()) {
        statement.execute(
            "alter table %s add unique (%s)"
                .formatted(place(), String.join(", ", columns.of(writing.keys()))));
      }
    }
  }

  @Override
  public List<String> committed() throws SQLException, IOException {
    List<String> rows = new ArrayList<>();
    try (Connection connection = database.access().connect();
        Statement statement = connection.createStatement();
        ResultSet found = statement.executeQuery("select * from " + place())) {
      while (found.next()) {
        StringJoiner row = new StringJoiner(", ");
        for (int column = 1; column <= writing.components().size(); column++) {
          row.add(found.getString(column));
        }
        rows.add(row.toString());
      }
    }
    return rows;
  }

  @Override
  public void remove() throws SQLException, IOException {
    try (Connection connection = database.access().connect();
        Statement statement = connection.createStatement()) {
      statement.execute("drop table " + place());
    }
  }
}
