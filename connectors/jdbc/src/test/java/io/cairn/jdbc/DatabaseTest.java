package io.cairn.jdbc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.api.Job;
import io.cairn.api.Serializers;
import io.cairn.api.Sink;
import io.cairn.api.generator.GeneratorSource;
import io.cairn.local.LocalJob;
import io.cairn.local.LocalJobException;
import io.cairn.testing.SinkContract;
import io.cairn.trial.JobTrial;
import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** On H2, in this process; {@code PostgresIT} does it where it matters. */
@Tag("slow")
class DatabaseTest {
  private static final String URL = "jdbc:h2:mem:%s;DB_CLOSE_DELAY=-1";

  record Count(String word, long times) {}

  record All(
      int id,
      Optional<String> text,
      boolean truth,
      double number,
      BigDecimal price,
      LocalDate day,
      LocalTime time,
      LocalDateTime dayTime,
      Instant moment,
      UUID uniqueId,
      Thread.State state) {}

  private static String database(String name, String... statements) throws SQLException {
    String url = URL.formatted(name);
    execute(url, statements);
    return url;
  }

  private static void execute(String url, String... statements) throws SQLException {
    try (Connection connection = DriverManager.getConnection(url);
        Statement statement = connection.createStatement()) {
      for (String sql : statements) {
        statement.execute(sql);
      }
    }
  }

  private static List<String> rows(String url, String select) throws SQLException {
    List<String> rows = new ArrayList<>();
    try (Connection connection = DriverManager.getConnection(url);
        Statement statement = connection.createStatement();
        ResultSet found = statement.executeQuery(select)) {
      while (found.next()) {
        rows.add(found.getString(1) + "=" + found.getString(2));
      }
    }
    return rows;
  }

  private static Job counting(Supplier<Sink<Count>> sink, int records) {
    return counting(sink, records, 10);
  }

  private static Job counting(Supplier<Sink<Count>> sink, int records, int words) {
    return (job, arguments) ->
        job.source(
                "numbers",
                1,
                () -> new GeneratorSource<>(n -> new Count("word " + n % words, n), records, 0),
                Serializers.records(Count.class))
            .sink("out", 1, sink);
  }

  @Test
  void seesHowFarOtherInstancesHaveComeWithoutStoppingThem() throws Exception {
    Database database = Database.at(database("others"));
    Writing unused = Writing.insert("counts", List.of("word"));
    TableStore one = new TableStore(database, unused);
    TableStore another = new TableStore(database, unused);
    one.takeOver("one");
    one.write("one", 0, List.of());
    another.takeOver("another");

    assertFalse(another.has(Map.of("one", 2L)));
    one.write("one", 2, List.of());
    assertTrue(another.has(Map.of("one", 2L)));
    assertFalse(another.has(Map.of("one", 2L, "unknown", 1L)));
    one.close();
    another.close();
  }

  @Test
  void keepsWhatSinksPromise() throws Exception {
    String url = database("contract", "create table words (word varchar, times bigint)");

    SinkContract.check(
        Database.at(url).insert(Count.class, "words"),
        number -> new Count("w", number),
        () ->
            rows(url, "select times, word from words").stream()
                .map(row -> new Count("w", Long.parseLong(row.replace("=w", ""))))
                .toList());
  }

  /** Updates come in their order, so the newest stays; and tasks die meanwhile. */
  @Test
  void writesOverRowsExactlyOnce() throws Exception {
    Job job =
        (define, arguments) -> {
          counting(
                  Database.at(arguments.text("database")).upsert(Count.class, "words", "word"), 500)
              .define(define, arguments);
          // With several sources, the last row of a word would be left to chance.
          define.keepParallelism("numbers");
        };
    String select = "select word, times from words order by word";

    JobTrial.of(job)
        .committedBy(
            "database",
            run -> emptyWords("upsert" + run),
            arguments -> rows(arguments.get("database"), select))
        .runs(3)
        .check();

    String url = emptyWords("upsert");
    LocalJob.run(job, Map.of("database", url));
    assertEquals(
        IntStream.range(0, 10).mapToObj(n -> "word " + n + "=49" + n).toList(), rows(url, select));
  }

  @Test
  void aTrialWritesToTablesOfItsOwnAndLeavesNone() throws Exception {
    String url = emptyWords("trial");
    execute(url, "insert into words values ('mine', 1)");
    // The trial rescales the job. If its tasks then shared words, they would lock the same rows in
    // different orders, and H2 ends such a wait only by a timeout.
    Job job =
        (define, arguments) ->
            counting(
                    Database.at(url).upsert(Count.class, arguments.text("table"), "word"), 100, 100)
                .define(define, arguments);

    assertEquals(100, JobTrial.of(job).outputLike("table", "words").runs(1).check().records());
    assertFailsWith(
        "the argument must name the topic or table",
        () -> JobTrial.of(job).set("table", "words").outputLike("other", "words").check());

    assertEquals(List.of("mine=1"), rows(url, "select * from words"));
    assertEquals(
        List.of("WORDS=1"),
        rows(
            url, "select table_name, 1 from information_schema.tables where table_name like 'W%'"));
  }

  private static String emptyWords(String name) {
    try {
      return database(
          name, "create table if not exists words (word varchar primary key, times bigint)");
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
  }

  @Test
  void givesColumnsWhatTheyHold() throws Exception {
    String url =
        database(
            "types",
            "create table everything (id int, text varchar, truth boolean, number double,"
                + " price decimal(10, 2), \"DAY\" date, \"time\" time, day_time timestamp(9),"
                + " moment timestamp(9) with time zone, unique_id uuid, state varchar)");
    UUID id = UUID.fromString("00000000-0000-0001-0000-000000000002");
    All all =
        new All(
            7,
            Optional.empty(),
            true,
            1.5,
            new BigDecimal("12.30"),
            LocalDate.of(2001, 2, 3),
            LocalTime.of(4, 5, 6),
            LocalDateTime.of(2001, 2, 3, 4, 5, 6, 7),
            Instant.parse("2001-02-03T04:05:06.000000007Z"),
            id,
            Thread.State.NEW);
    Job job =
        (define, arguments) ->
            define
                .source(
                    "one",
                    1,
                    () -> new GeneratorSource<>(n -> all, 1, 0),
                    Serializers.records(All.class))
                .sink("out", 1, Database.at(url).insert(All.class, "everything"));

    LocalJob.run(job, Map.of());

    try (Connection connection = DriverManager.getConnection(url);
        Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery("select * from everything")) {
      assertTrue(row.next());
      assertEquals(7, row.getInt(1));
      assertEquals(null, row.getString(2));
      assertTrue(row.getBoolean(3));
      assertEquals(1.5, row.getDouble(4));
      assertEquals(all.price(), row.getBigDecimal(5));
      assertEquals(all.day(), row.getObject(6, LocalDate.class));
      assertEquals(all.time(), row.getObject(7, LocalTime.class));
      assertEquals(all.dayTime(), row.getObject(8, LocalDateTime.class));
      assertEquals(all.moment(), row.getObject(9, OffsetDateTime.class).toInstant());
      assertEquals(id, row.getObject(10, UUID.class));
      assertEquals("NEW", row.getString(11));
    }
  }

  @Test
  void executesAStatementForEachRecord() throws Exception {
    String url = database("statements", "create table words (word varchar, times bigint)");
    String sql = "insert into words values (upper(:word) || ':x', :times + :times) -- :no";

    LocalJob.run(counting(Database.at(url).execute(Count.class, sql), 2), Map.of());

    assertEquals(
        List.of("WORD 0:x=0", "WORD 1:x=2"),
        rows(url, "select word, times from words order by word"));
  }

  @Test
  void saysWhatIsWrong() throws Exception {
    String url = database("wrong", "create table words (word varchar(3), times bigint)");
    Database database = Database.at(url);

    assertFailsWith(
        "no column for the component 'times'",
        () -> {
          execute(url, "create table short (word varchar)");
          LocalJob.run(counting(database.insert(Count.class, "short"), 1), Map.of());
        });
    assertFailsWith(
        "VARYING(3)",
        () -> LocalJob.run(counting(database.insert(Count.class, "words"), 1), Map.of()));
    assertFailsWith("no component 'wrod'", () -> database.upsert(Count.class, "words", "wrod"));
    assertFailsWith("no such component", () -> database.execute(Count.class, "delete :wrod"));
    assertFailsWith("no column can hold a", () -> database.insert(Lists.class, "words"));
    assertFailsWith("jdbc:postgresql", () -> Database.at("postgres://host"));
  }

  record Lists(List<String> words) {}

  private interface Work {
    void run() throws Exception;
  }

  private static void assertFailsWith(String what, Work work) {
    Exception thrown = assertThrows(Exception.class, work::run);
    String all = thrown.getMessage();
    if (thrown instanceof LocalJobException && thrown.getCause() != null) {
      all += thrown.getCause().getMessage();
    }
    assertTrue(all.contains(what), all);
  }
}
