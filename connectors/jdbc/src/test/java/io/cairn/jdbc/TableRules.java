package io.cairn.jdbc;

import static io.cairn.jdbc.Tables.assertSays;
import static io.cairn.jdbc.Tables.failure;
import static io.cairn.jdbc.Tables.indexes;
import static io.cairn.jdbc.Tables.refusals;
import static io.cairn.jdbc.Tables.run;
import static io.cairn.jdbc.Tables.write;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.cairn.api.BadRecordPolicy;
import io.cairn.api.Change;
import io.cairn.api.outbox.RefusedRecordsException.Refusal;
import io.cairn.local.LocalJobException;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TimeZone;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** What holds for each of the tested databases. */
abstract class TableRules {
  record Note(int id, String body) {}

  record Order(int id, Optional<String> code, BigDecimal amount, int shop) {
    static Order good(int id) {
      return new Order(id, Optional.of("c" + id), BigDecimal.ONE, 1);
    }
  }

  record Total(String country, Optional<String> region, int sales) {}

  record Article(int id, int price, Optional<String> body) {}

  record Hour(Instant began, LocalDateTime shown) {}

  record Dated(int id, LocalDate body) {}

  abstract Tables tables();

  Database database() {
    return tables().database();
  }

  @Test
  void findsExactlyTheRowsThatAreRefusedAndNamesNoValue() throws Exception {
    tables()
        .execute(
            "create table shops (id int primary key)",
            "insert into shops values (1)",
            "create table orders (id int primary key, code varchar(8) not null unique,"
                + " amount numeric(4, 2), shop int, constraint positive check (amount > 0),"
                + " constraint known_shop foreign key (shop) references shops (id))");
    List<Order> orders = new ArrayList<>(IntStream.range(0, 2_100).mapToObj(Order::good).toList());
    orders.set(0, new Order(0, Optional.of("secret and long"), BigDecimal.ONE, 1));
    orders.set(7, new Order(7, Optional.of("secret"), BigDecimal.ONE, 1));
    orders.set(999, new Order(999, Optional.empty(), BigDecimal.ONE, 1));
    orders.set(1_000, new Order(1_000, Optional.of("secret1"), new BigDecimal("1e13"), 1));
    orders.set(1_001, new Order(1_001, Optional.of("secret2"), new BigDecimal("-1"), 1));
    orders.set(1_500, new Order(1_500, Optional.of("secret"), BigDecimal.ONE, 1));
    orders.set(2_099, new Order(2_099, Optional.of("secret3"), BigDecimal.ONE, 2));

    List<Refusal> found = refusals(database().insert(Order.class, "orders"), orders);

    assertEquals(List.of(0, 999, 1_000, 1_001, 1_500, 2_099), indexes(found));
    assertSays(reason(found, 0), "table orders", "too long");
    assertSays(reason(found, 1), "column code", "not null");
    assertSays(reason(found, 2), "table orders");
    assertSays(reason(found, 3), "check constraint", "positive");
    assertSays(reason(found, 4), "unique index");
    assertSays(reason(found, 5), "foreign key", "known_shop");
    assertEquals(List.of(), tables().rows("select id from orders"));
  }

  private static String reason(List<Refusal> found, int index) {
    return found.get(index).reason().toLowerCase(Locale.ROOT);
  }

  @Test
  void aJobFailsAtABadRowUnlessItSkipsItOrWritesADeadLetter() throws Exception {
    tables().execute("create table notes (id int, body varchar(4))");
    List<Note> notes = List.of(new Note(1, "a"), new Note(2, "secret\0\"ä"), new Note(3, "c"));
    Database letters =
        database().onBadRecord(BadRecordPolicy.deadLetter()).deadLetterTable("refused_notes");

    Exception thrown =
        assertThrows(
            LocalJobException.class,
            () -> run(database().insert(Note.class, "notes"), Note.class, notes));
    assertSays(Tables.trace(thrown), "bad record at", "table notes", "cairn job bad-records");

    tables().execute("delete from notes");
    Database skipping = database().onBadRecord(BadRecordPolicy.skip());
    run(skipping.insert(Note.class, "notes"), Note.class, notes);
    assertEquals(List.of("1", "3"), tables().rows("select id from notes order by id"));

    tables().execute("delete from notes");
    run(letters.insert(Note.class, "notes"), Note.class, notes);
    assertEquals(List.of("1", "3"), tables().rows("select id from notes order by id"));
    assertEquals(
        List.of("notes:{\"id\":2,\"body\":\"secret\\u0000\\\"\\u00e4\"}"),
        tables().rows("select target, row_json from refused_notes where written_at is not null"));
  }

  @Test
  void thePreflightCheckWarnsOfAUniqueKeyOnlyIfItRefusesARepeatedRow() throws Exception {
    tables()
        .execute(
            "create table keyed_notes (id int primary key, body varchar(20))",
            "create table numbered_notes (other int unique, id int, body varchar(20))");
    assertSays(
        Tables.findings(database().insert(Note.class, "keyed_notes")).toString(),
        "has the unique key");
    assertEquals(List.of(), Tables.findings(database().insert(Note.class, "numbered_notes")));
    assertEquals(List.of(), Tables.findings(database().upsert(Note.class, "keyed_notes", "id")));
  }

  @Test
  void thePreflightCheckFindsAMissingTableColumnOrIndex() throws Exception {
    tables()
        .execute(
            "create table before_upgrade (id int)",
            "create table after_upgrade (id int, body varchar(20))");
    Tables.preflight(database().insert(Note.class, "after_upgrade"));
    assertEquals(List.of(), tables().rows("select id from after_upgrade"));
    assertSays(Tables.preflightFailure(database().insert(Note.class, "before_upgrade")), "body");
    assertSays(
        Tables.preflightFailure(database().insert(Note.class, "never_made"))
            .toLowerCase(Locale.ROOT),
        "never_made");
    assertSays(
        Tables.preflightFailure(database().upsert(Note.class, "after_upgrade", "id")),
        "no unique index");
  }

  @Test
  void aTableThatDoesNotFitTheJobIsNoFaultOfItsRows() throws Exception {
    tables()
        .execute(
            "create table narrow (id int)",
            "create table wide (id int, body varchar(20), author varchar(20) not null)",
            "create table numeric_body (id int, body int)");
    List<Note> notes = List.of(new Note(1, "secret"));
    String sql = "insert into wide (id, body) values (:id, :body)";
    List<Dated> dates = List.of(new Dated(1, LocalDate.EPOCH));

    assertSays(failure(database().insert(Note.class, "absent"), notes), "create the table");
    assertSays(failure(database().insert(Note.class, "narrow"), notes), "'body'", "add the column");
    assertSays(failure(database().insert(Note.class, "wide"), notes), "give the column a default");
    assertSays(failure(database().execute(Note.class, sql), notes), "give the column a default");
    assertSays(failure(database().insert(Note.class, "numeric_body"), notes), "change the type");
    assertSays(failure(database().insert(Dated.class, "numeric_body"), dates), "change the type");
  }

  @Test
  void refusesAnUpsertWhoseKeyHasNoUniqueIndex() throws Exception {
    tables()
        .execute(
            "create table loose (id int, body varchar(20), unique (id, body))",
            "create index loose_id on loose (id)");

    assertSays(
        failure(database().upsert(Note.class, "loose", "id"), List.of(new Note(1, "secret"))),
        "no unique index on the key",
        "alter table loose add unique");
  }

  @Test
  void anUpsertNeverOverwritesTheRowOfAnotherKey() throws Exception {
    tables().execute("create table people (body varchar(20) not null unique, id int unique)");
    var sink = database().upsert(Note.class, "people", "id");
    write(sink, List.of(new Note(1, "a"), new Note(2, "b"), new Note(1, "secret")));
    write(sink, List.of(new Note(1, "secret")));

    List<Refusal> found =
        refusals(sink, List.of(new Note(3, "secret"), new Note(4, "d"), new Note(2, "secret")));

    assertEquals(List.of(0, 2), indexes(found));
    assertSays(found.get(0).reason(), "unique index");
    assertEquals(List.of("secret:1", "b:2"), tables().rows("select * from people order by id"));
  }

  @Test
  @SuppressWarnings("NullOptional") // A job can make this mistake too.
  void aNullComponentIsWrittenAsNullUnlessItsColumnIsNotNull() throws Exception {
    tables()
        .execute(
            "create table sparse (id int, code varchar(8), amount numeric(4, 2), shop int)",
            "create table dense (id int, body varchar(8) not null)");

    Tables.write(database().insert(Order.class, "sparse"), List.of(new Order(1, null, null, 2)));
    List<Refusal> found =
        refusals(
            database().insert(Note.class, "dense"), List.of(new Note(1, "a"), new Note(2, null)));

    assertEquals(List.of("1:null:null:2"), tables().rows("select * from sparse"));
    assertEquals(List.of(1), indexes(found));
    assertSays(reason(found, 0), "column body", "not null");
  }

  @Test
  void aNullInTheKeyIsABadRecord() throws Exception {
    tables()
        .execute(
            "create table totals (country varchar(9), region varchar(9), sales int,"
                + " unique (country, region))");

    List<Refusal> found =
        refusals(
            database().upsert(Total.class, "totals", "country", "region"),
            List.of(new Total("DE", Optional.of("BY"), 1), new Total("MT", Optional.empty(), 1)));

    assertEquals(List.of(1), indexes(found));
    assertSays(found.get(0).reason(), "'region' is NULL");
  }

  @Test
  void timesAreStoredInUtcWhateverZoneTheMachineHas() throws Exception {
    tables().execute("create table hours (began timestamp null unique, shown timestamp null)");
    Instant first = Instant.parse("2026-10-25T00:00:00Z"); // Berlin has the next hour twice.
    LocalDateTime skipped = LocalDateTime.parse("2026-03-29T02:30"); // Berlin does not have it.
    TimeZone zone = TimeZone.getDefault();
    TimeZone.setDefault(TimeZone.getTimeZone("Europe/Berlin"));
    try {
      run(
          database().onBadRecord(BadRecordPolicy.skip()).upsert(Hour.class, "hours", "began"),
          Hour.class,
          List.of(
              new Hour(first, skipped),
              new Hour(Instant.MAX, skipped),
              new Hour(first.plusSeconds(3_600), skipped)));
    } finally {
      TimeZone.setDefault(zone);
    }

    assertEquals(
        List.of("2026-10-25 00:00:2026-03-29 02:30", "2026-10-25 01:00:2026-03-29 02:30"),
        tables().rows(inUtc("select %s, %s from hours order by began")));
  }

  /** Fills a query with the two columns of hours, up to their minutes and as UTC shows them. */
  String inUtc(String select) {
    return select.formatted("left(concat(began, ''), 16)", "left(concat(shown, ''), 16)");
  }

  @Test
  void appliesChangesInTheirOrderAndKeepsUnchangedValues() throws Exception {
    tables().execute("create table articles (id int primary key, price int, body varchar(20))");
    List<Change<Article>> changes =
        List.of(
            Change.upsert(new Article(1, 5, Optional.of("long"))),
            Change.upsert(Article.class, Map.of("id", 1, "price", 6)),
            Change.upsert(Article.class, Map.of("id", 1, "price", 6)),
            Change.upsert(new Article(2, 1, Optional.of("old"))),
            Change.delete(Article.class, Map.of("id", 2)),
            Change.upsert(new Article(2, 2, Optional.of("new"))),
            Change.upsert(Article.class, Map.of("id", 2, "body", Optional.empty())),
            Change.upsert(new Article(3, 3, Optional.empty())),
            Change.delete(new Article(3, 3, Optional.empty())),
            Change.delete(Article.class, Map.of("id", 3)),
            Change.upsert(Article.class, Map.of("id", 4, "price", 4)),
            Change.delete(Article.class, Map.of("price", 6)));

    run(
        database()
            .onBadRecord(BadRecordPolicy.deadLetter())
            .applyChanges(Article.class, "articles", "id"),
        Change.serializer(Article.class),
        changes);

    assertEquals(
        List.of("1:6:long", "2:2:null"), tables().rows("select * from articles order by id"));
    assertEquals(
        List.of(
            "{\"id\":4,\"price\":4,\"(change)\":\"upsert\"}",
            "{\"price\":6,\"(change)\":\"delete\"}"),
        tables().rows("select row_json from cairn_dead_letters").stream().sorted().toList());
  }

  @Test
  void aWriterThatWasSupersededBlamesNoRow() throws Exception {
    tables().execute("create table raced (id int primary key, body varchar(9))");
    Writing writing = Writing.insert("raced", List.of("id", "body"));
    List<Row> rows = List.of(new Row(writing.id(), List.of(1L, "a")));
    TableStore slow = new TableStore(database(), writing);
    TableStore fast = new TableStore(database(), writing);
    slow.takeOver("raced");
    fast.takeOver("raced");
    fast.write("raced", 0, List.of());
    assertThrows(IOException.class, () -> slow.write("raced", 0, List.of()));

    slow.takeOver("raced");
    fast.write("raced", 1, rows);
    assertThrows(IOException.class, () -> slow.write("raced", 1, rows));
    fast.close();
  }

  @Test
  void aMarkHasTheTimeOfItsLastWriteUnlessAnOlderReleaseHasMadeIt() throws Exception {
    TableStore store = new TableStore(database(), Writing.insert("unused", List.of("id")));
    String recent =
        "select outbox, part from cairn_outbox where outbox like 'timed%'"
            + " and written_at > timestamp '2020-01-02 00:00:00'";
    long sealed = (1L << 62) + 1;
    store.takeOver("timed");
    store.write("timed", 0, List.of());
    tables().execute("insert into cairn_outbox (part, outbox) values (0, 'timed by 0.3.0')");
    assertEquals(List.of("timed:0"), tables().rows(recent));

    tables().execute("update cairn_outbox set written_at = timestamp '2020-01-01 00:00:00'");
    store.write("timed", sealed, List.of());
    store.write("timed", sealed, List.of());
    store.close();
    assertEquals(List.of("timed:" + sealed), tables().rows(recent));
  }
}
