package io.cairn.connect;

import static io.cairn.connect.SourceRun.assertSays;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.cairn.api.Change;
import io.cairn.jdbc.Database;
import io.cairn.local.LocalJob;
import io.cairn.servers.PostgresServer;
import io.cairn.testing.FakeTaskState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Debezium reads a table in PostgreSQL. The job gets every change, or fails and says why. */
@Tag("slow")
class ChangeDataCaptureIT {
  /** A text that PostgreSQL stores apart, and does not log again while it is unchanged. */
  private static final String LARGE =
      "(select string_agg(md5(i::text), '') from generate_series(1, 400) i)";

  @SuppressWarnings("NullAway.Init") // set before all tests
  private static PostgresServer server;

  record Order(int id, Optional<Integer> discount, String note) {}

  @BeforeAll
  static void start(@TempDir Path directory) throws Exception {
    assumeTrue(PostgresServer.possible(), "PostgreSQL is not installed");
    Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));
    server = PostgresServer.start(directory);
  }

  @AfterAll
  static void stop() throws IOException {
    if (server != null) {
      server.close();
    }
  }

  @BeforeEach
  void createTable() throws Exception {
    dropSlot();
    sql(
        "drop publication if exists dbz_publication",
        "drop table if exists orders, copies",
        "create table orders (id int primary key, discount int default 10, note text not null)",
        "insert into orders values (1, null, 'a')");
  }

  private static void dropSlot() throws Exception {
    until(() -> sql("select 1 from pg_replication_slots where active").isEmpty());
    sql("select pg_drop_replication_slot(slot_name) from pg_replication_slots");
  }

  private static Connector orders() {
    return Connector.of(DebeziumSettings.POSTGRES)
        .set("database.hostname", "127.0.0.1")
        .set("database.port", server.url().replaceFirst(".*:(\\d+)/.*", "$1"))
        .set("database.user", "cairn")
        .set("database.dbname", "postgres")
        .set("topic.prefix", "shop")
        .set("plugin.name", "pgoutput")
        .set("table.include.list", "public.orders")
        .set("publication.autocreate.mode", "filtered")
        .set("poll.interval.ms", "20")
        .set("status.update.interval.ms", "100");
  }

  private static Connector flattened() {
    return orders()
        .set("transforms", "row")
        .set("transforms.row.type", "io.debezium.transforms.ExtractNewRecordState");
  }

  /** Executes statements, and returns the first column of the last one's rows. */
  private static List<String> sql(String... statements) throws SQLException {
    List<String> values = new ArrayList<>();
    try (Connection connection = DriverManager.getConnection(server.url());
        Statement statement = connection.createStatement()) {
      for (String one : statements) {
        values.clear();
        ResultSet rows = statement.execute(one) ? statement.getResultSet() : null;
        while (rows != null && rows.next()) {
          values.add(rows.getString(1));
        }
      }
    }
    return values;
  }

  private static void until(Callable<Boolean> condition) throws Exception {
    long deadline = System.nanoTime() + TimeUnit.MINUTES.toNanos(2);
    while (!condition.call()) {
      assertTrue(System.nanoTime() < deadline, "not in time");
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(50));
    }
  }

  private static Order order(int id) {
    return new Order(id, Optional.empty(), "a");
  }

  private static void insert(int id) throws SQLException {
    sql("insert into orders values (" + id + ", null, 'a')");
  }

  private static Change<Order> delete(int id) {
    return Change.delete(Order.class, Map.of("id", id));
  }

  @Test
  void changesMakeATrueCopyInAnotherTable() throws Exception {
    sql("create table copies (like orders including all)");
    Connector orders =
        orders().set("heartbeat.interval.ms", "50").set("provide.transaction.metadata", "true");
    Database copy = Database.at(server.url());
    try (LocalJob job =
        LocalJob.start(
            (define, arguments) ->
                define
                    .source(
                        "orders", 1, orders.changes(Order.class), Change.serializer(Order.class))
                    .sink("copies", 2, copy.applyChanges(Order.class, "copies", "id")),
            Map.of())) {
      until(() -> !sql("select 1 from copies").isEmpty());
      sql(
          "insert into orders select n, n, 'b' from generate_series(2, 50) n",
          "update orders set note = " + LARGE + " where id between 2 and 5",
          "update orders set discount = null where id % 2 = 0",
          "delete from orders where id % 5 = 0",
          "insert into orders values (10, 1, 'again')",
          "update orders set id = id + 100 where id > 40",
          "select pg_logical_emit_message(true, 'audit', 'no row')");
      insert(999);
      until(
          () ->
              sql("select o::text from orders o order by id")
                  .equals(sql("select c::text from copies c order by id")));
      job.drain();
      job.awaitEnd();
    }
  }

  @Test
  void unchangedLargeValuesOfEachTypeAreUnknownAndNotOverwritten() throws Exception {
    @SuppressWarnings("ArrayRecordComponent") // whole records are not compared
    record Large(
        int id,
        Optional<Integer> discount,
        String note,
        byte[] image,
        String document,
        List<String> words,
        List<Long> numbers,
        List<UUID> ids) {}
    String each = " from generate_series(1, 2000) i)";
    sql(
        "alter table orders add image bytea, add document jsonb, add words text[],"
            + " add numbers bigint[], add ids uuid[]",
        ("update orders set note = %1$s, image = %1$s::bytea, document = to_jsonb(%1$s),"
                + " words = (select array_agg(md5(i::text))%2$s,"
                + " numbers = (select array_agg(hashtextextended(i::text, 1))%2$s,"
                + " ids = (select array_agg(md5(i::text)::uuid)%2$s")
            .formatted(LARGE, each));
    Connector orders = orders().set("unavailable.value.placeholder", "not logged");
    try (var run = new SourceRun<>(orders.changes(Large.class))) {
      run.untilRead(1);
      assertEquals(2000, run.read.get(0).row().ids().size());
      sql("update orders set discount = 5");
      run.untilRead(2);
      assertEquals(
          Change.upsert(Large.class, Map.of("id", 1, "discount", Optional.of(5))), run.read.get(1));
      sql("update orders set id = 2");
      assertSays("has a new primary key", run.untilFailure());
    }
  }

  @Test
  void anUnchangedLargeValueWithoutAPlaceholderDoesNotBecomeNull() throws Exception {
    record Vector(int id, Optional<List<Double>> weights) {}
    sql(
        "alter table orders add weights float8[]",
        "update orders set weights = (select array_agg(random()) from generate_series(1, 2000))");
    try (var run = new SourceRun<>(orders().changes(Vector.class))) {
      run.untilRead(1);
      sql("update orders set discount = 5");
      assertSays("REPLICA IDENTITY FULL", run.untilFailure());
      assertEquals(1, run.read.size());
    }
  }

  @Test
  void aPlainRecordKeepsNullsButCannotStandForADeleteOrAnUnknownValue() throws Exception {
    Connector orders =
        flattened()
            .set("heartbeat.interval.ms", "10")
            .set("transforms.row.delete.tombstone.handling.mode", "rewrite");
    FakeTaskState beforeDelete;
    try (var run = new SourceRun<>(orders.source(Order.class))) {
      run.untilRead(1);
      insert(2);
      run.untilRead(2);
      assertEquals(List.of(order(1), order(2)), run.read);
      beforeDelete = run.checkpoint();
      sql("delete from orders where id = 1");
      assertSays("a row of 'shop.public.orders' was deleted", run.untilFailure());
    }
    sql("update orders set note = " + LARGE, "update orders set discount = 5");
    try (var run = new SourceRun<>(orders.ignoreDeletes().source(Order.class), beforeDelete)) {
      assertSays("value for Order.note; read changes(Order.class)", run.untilFailure());
      assertEquals(List.of(12_800), run.read.stream().map(one -> one.note().length()).toList());
    }
  }

  @Test
  void aCheckpointNeverPartsAChangedKeyAndATruncateIsNotPassedOver() throws Exception {
    Connector orders = orders().set("max.batch.size", "1");
    try (var run = new SourceRun<>(orders.changes(Order.class))) {
      run.untilRead(1);
      sql("update orders set id = 2");
      run.untilRead(2); // a checkpoint could come now
      assertEquals(
          List.of(delete(1), Change.upsert(order(2))), run.read.subList(1, run.read.size()));
      sql("truncate orders");
      assertSays("was emptied by TRUNCATE", run.untilFailure());
    }
  }

  @Test
  void aSlotThatHasMovedOnOrIsGoneIsRefused() throws Exception {
    FakeTaskState older;
    FakeTaskState newest;
    try (var run = new SourceRun<>(orders().changes(Order.class))) {
      run.untilRead(1);
      older = run.checkpoint();
      insert(2);
      String written = sql("select pg_current_wal_lsn()").get(0);
      insert(3);
      insert(4);
      run.untilRead(4);
      newest = run.checkpoint();
      String movedOn = "select 1 from pg_replication_slots where confirmed_flush_lsn > '%s'";
      run.until(() -> !sql(movedOn.formatted(written)).isEmpty());
    }
    assertSays("the replication slot 'debezium' has moved on", refusalOf(older));
    dropSlot();
    assertSays("the replication slot 'debezium' is gone", refusalOf(newest));
    sql("select pg_create_logical_replication_slot('debezium', 'pgoutput')");
    assertSays("has moved on", refusalOf(newest));
  }

  /** Reads the first rows of a snapshot, and returns a checkpoint within it. */
  private static FakeTaskState interruptSnapshot(List<Change<Order>> read) throws Exception {
    sql("insert into orders select n, null, 'a' from generate_series(2, 20) n");
    try (var run = new SourceRun<>(orders().set("max.batch.size", "5").changes(Order.class))) {
      run.untilRead(1);
      read.addAll(run.read);
      assertTrue(read.contains(Change.upsert(order(1))) && read.size() < 20, read.toString());
      return run.checkpoint();
    }
  }

  private static Set<Object> idsAfter(List<Change<Order>> changes) {
    Map<Object, Change<Order>> copy = new TreeMap<>();
    changes.forEach(change -> copy.put(change.get("id"), change));
    copy.values().removeIf(Change::isDelete);
    return copy.keySet();
  }

  @Test
  void rowsThatAreDeletedBeforeASnapshotBeginsAgainLeaveTheCopy() throws Exception {
    List<Change<Order>> read = new ArrayList<>();
    FakeTaskState within = interruptSnapshot(read);
    sql("delete from orders where id < 19");
    try (var run = new SourceRun<>(orders().changes(Order.class), within)) {
      run.untilRead(1);
      insert(21);
      run.until(() -> run.read.contains(Change.upsert(order(21))));
      read.addAll(run.read);
    }
    assertEquals(Set.of(19, 20, 21), idsAfter(read));
  }

  @Test
  @Tag("full")
  void aSnapshotThatBeginsAgainOnAnEmptyTableEmptiesTheCopy() throws Exception {
    List<Change<Order>> read = new ArrayList<>();
    FakeTaskState within = interruptSnapshot(read);
    sql("delete from orders");
    try (var run = new SourceRun<>(orders().changes(Order.class), within)) {
      run.untilRead(20);
      read.addAll(run.read);
    }
    assertEquals(Set.of(), idsAfter(read));
  }

  @Test
  void aRestartInTheMiddleOfACopyLosesNoRow() throws Exception {
    Connector orders = flattened().set("max.batch.size", "70");
    List<Order> read = new ArrayList<>();
    FakeTaskState within;
    try (var run = new SourceRun<>(orders.source(Order.class))) {
      run.untilRead(1);
      insert(2);
      run.untilRead(2);
      sql("copy orders from program 'seq -f %g,,a 3 2000' (format csv)");
      run.untilRead(500);
      within = run.checkpoint();
      read.addAll(run.read);
    }
    try (var run = new SourceRun<>(orders.source(Order.class), within)) {
      run.until(() -> run.read.contains(order(2000)));
      read.addAll(run.read);
    }
    assertEquals(
        IntStream.rangeClosed(1, 2000).boxed().toList(), read.stream().map(Order::id).toList());
  }

  @Test
  void aDatabaseThatIsDownIsWaitedForVisiblyAndIsNoIdleness() throws Exception {
    server.close();
    try (var run = new SourceRun<>(orders().changes(Order.class))) {
      try {
        run.until(() -> run.source.inputTrouble().isPresent());
        assertSays("PostgresConnector at 127.0.0.1:", run.source.inputTrouble().orElseThrow());
        assertFalse(run.isIdle());
      } finally {
        server.crash();
      }
      run.untilRead(1);
      insert(2);
      run.untilRead(2);
      run.until(run::isIdle);
      assertEquals(Optional.empty(), run.source.inputTrouble());
      server.crash();
      insert(3);
      run.untilRead(3);
      assertEquals(List.of(1, 2, 3), run.read.stream().map(change -> change.get("id")).toList());
    }
  }

  /** Returns why the source does not open with this state. */
  private static String refusalOf(FakeTaskState state) {
    return SourceRun.shown(
        assertThrows(
            Exception.class, () -> new SourceRun<>(orders().changes(Order.class), state).close()));
  }
}
