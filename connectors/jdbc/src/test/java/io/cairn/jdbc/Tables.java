package io.cairn.jdbc;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.api.Job;
import io.cairn.api.Preflight;
import io.cairn.api.Serializer;
import io.cairn.api.Serializers;
import io.cairn.api.Sink;
import io.cairn.api.TaskContext;
import io.cairn.api.generator.GeneratorSource;
import io.cairn.api.outbox.RefusedRecordsException;
import io.cairn.api.outbox.RefusedRecordsException.Refusal;
import io.cairn.local.LocalJob;
import io.cairn.testing.FakeTaskContext;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.UUID;
import java.util.function.Supplier;

/** What tests do with the tables of one database. */
record Tables(String url) {

  Database database() {
    return Database.at(url);
  }

  void execute(String... statements) throws SQLException {
    try (Connection connection = DriverManager.getConnection(url);
        Statement statement = connection.createStatement()) {
      for (String sql : statements) {
        statement.execute(sql);
      }
    }
  }

  /** Each row as its values with colons between them. */
  List<String> rows(String select) throws SQLException {
    List<String> rows = new ArrayList<>();
    try (Connection connection = DriverManager.getConnection(url);
        Statement statement = connection.createStatement();
        ResultSet found = statement.executeQuery(select)) {
      while (found.next()) {
        StringJoiner row = new StringJoiner(":");
        for (int i = 1; i <= found.getMetaData().getColumnCount(); i++) {
          row.add(found.getString(i));
        }
        rows.add(row.toString());
      }
    }
    return rows;
  }

  /** Runs a job that writes the records. */
  static <T> void run(Supplier<Sink<T>> sink, Serializer<T> form, List<T> records)
      throws Exception {
    Job job =
        (define, arguments) ->
            define
                .source(
                    "given",
                    1,
                    () -> new GeneratorSource<>(i -> records.get((int) i), records.size(), 0),
                    form)
                .sink("out", 1, sink);
    LocalJob.run(job, Map.of());
  }

  static <T extends Record> void run(Supplier<Sink<T>> sink, Class<T> type, List<T> records)
      throws Exception {
    run(sink, Serializers.records(type), records);
  }

  /** Writes records in one transaction of a new outbox. */
  static <T extends Record> void write(Supplier<Sink<T>> sink, List<T> records) throws Exception {
    TableOutput<T> output = (TableOutput<T>) sink;
    @SuppressWarnings("unchecked")
    RowForm<T> form = new RowForm<>((Class<T>) records.get(0).getClass(), output.writing());
    TableStore store = new TableStore(output.database(), output.writing());
    try {
      String outbox = UUID.randomUUID().toString();
      store.takeOver(outbox);
      store.write(outbox, 0, List.of());
      store.write(outbox, 1, records.stream().map(form::row).toList());
    } finally {
      store.close();
    }
  }

  static <T extends Record> List<Refusal> refusals(Supplier<Sink<T>> sink, List<T> records) {
    return assertThrows(RefusedRecordsException.class, () -> write(sink, records)).refusals();
  }

  static List<Integer> indexes(List<Refusal> refusals) {
    return refusals.stream().map(Refusal::index).toList();
  }

  /** The whole trace of a failure that is neither waited for nor blamed on a row. */
  static <T extends Record> String failure(Supplier<Sink<T>> sink, List<T> records) {
    Exception thrown = assertThrows(RuntimeException.class, () -> write(sink, records));
    return trace(thrown);
  }

  /** Runs a sink's preflight check. */
  static void preflight(Supplier<? extends Sink<?>> sink) throws Exception {
    ((Preflight) sink.get()).preflight(new FakeTaskContext());
  }

  /** Returns what the check of a sink reports. */
  static List<Object> findings(Supplier<? extends Sink<?>> sink) throws Exception {
    List<Object> found = new ArrayList<>();
    TaskContext fake = new FakeTaskContext();
    InvocationHandler noting =
        (proxy, method, arguments) ->
            method.getName().equals("report")
                ? found.add(arguments[0])
                : method.invoke(fake, arguments);
    ((Preflight) sink.get())
        .preflight(
            (TaskContext)
                Proxy.newProxyInstance(
                    TaskContext.class.getClassLoader(),
                    new Class<?>[] {TaskContext.class},
                    noting));
    return found;
  }

  static String preflightFailure(Supplier<? extends Sink<?>> sink) {
    return String.valueOf(assertThrows(Exception.class, () -> preflight(sink)).getMessage());
  }

  static String trace(Throwable thrown) {
    StringWriter trace = new StringWriter();
    thrown.printStackTrace(new PrintWriter(trace));
    return trace.toString();
  }

  /** Also checks that the text has no value or password, all of which tests begin with "secret". */
  static void assertSays(String text, String... parts) {
    for (String part : parts) {
      assertTrue(text.contains(part), text);
    }
    assertFalse(text.contains("secret"), text);
  }
}
