package io.cairn.jdbc;

import static io.cairn.jdbc.Tables.assertSays;
import static io.cairn.jdbc.Tables.failure;
import static io.cairn.jdbc.Tables.indexes;
import static io.cairn.jdbc.Tables.refusals;
import static io.cairn.jdbc.Tables.run;
import static io.cairn.jdbc.Tables.write;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.cairn.api.BadRecordPolicy;
import io.cairn.api.Change;
import io.cairn.api.outbox.RefusedRecordsException.Refusal;
import io.cairn.local.LocalJobException;
import io.cairn.servers.PgBouncerServer;
import io.cairn.servers.PostgresServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The rules on PostgreSQL, and what only it has. */
@Tag("slow")
class PostgresRulesIT extends TableRules {
  @TempDir static Path directory;
  private static PostgresServer server;

  record Node(int id, int parent) {}

  record Ticket(UUID id, Thread.State state, String details) {}

  @BeforeAll
  static void start() throws Exception {
    // The driver asserts that no connection breaks in the middle of a batch; agents run without.
    PostgresRulesIT.class.getClassLoader().setPackageAssertionStatus("org.postgresql", false);
    assumeTrue(PostgresServer.possible(), "PostgreSQL is not installed");
    Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));
    server = PostgresServer.start(directory);
  }

  @AfterAll
  static void stop() throws Exception {
    if (server != null) {
      server.close();
    }
  }

  @Override
  Tables tables() {
    return new Tables(server.url());
  }

  @Test
  void aDeferredConstraintBlamesOnlyTheRowsThatViolateItAtTheEnd() throws Exception {
    tables()
        .execute(
            "create table nodes (id int primary key,"
                + " parent int references nodes deferrable initially deferred)");
    Node beforeItsParent = new Node(1, 5);
    Node orphan = new Node(2, 99);
    List<Node> nodes =
        List.of(beforeItsParent, orphan, new Node(3, 4), new Node(4, 3), new Node(5, 5));

    List<Refusal> found = refusals(database().insert(Node.class, "nodes"), nodes);

    assertEquals(List.of(1), indexes(found));
    assertSays(found.get(0).reason(), "foreign key", "nodes_parent_fkey");
  }

  @Test
  void whatATriggerRaisesOrLeavesEmptyIsABadRecord() throws Exception {
    tables()
        .execute(
            "create table guarded (id int, body text, size int not null)",
            "create function guard() returns trigger language plpgsql as $$ begin"
                + " if new.id = 1 then raise 'not %', new.body; end if;"
                + " if new.id = 2 then raise 'not %', new.body using errcode = 'U0001'; end if;"
                + " new.size = nullif(length(new.body), 0); return new; end $$",
            "create trigger guard before insert on guarded for each row execute function guard()");
    List<Note> notes =
        List.of(new Note(0, "a"), new Note(1, "secret"), new Note(2, "secret"), new Note(3, ""));

    List<Refusal> found = refusals(database().insert(Note.class, "guarded"), notes);

    assertEquals(List.of(1, 2, 3), indexes(found));
    assertSays(found.get(0).reason(), "trigger");
    assertSays(found.get(1).reason(), "trigger");
    assertEquals("ERROR: not secret", found.get(0).detail().lines().findFirst().orElseThrow());
  }

  @Test
  void nullIsAKeyLikeAnyOtherWhereTheIndexSaysSo() throws Exception {
    tables()
        .execute(
            "create table regions (country text, region text, sales int,"
                + " unique nulls not distinct (region, country) include (sales))");

    run(
        database().applyChanges(Total.class, "regions", "country", "region"),
        Change.serializer(Total.class),
        List.of(
            Change.upsert(new Total("MT", Optional.empty(), 1)),
            Change.upsert(new Total("MT", Optional.empty(), 2)),
            Change.upsert(new Total("LU", Optional.empty(), 3)),
            Change.delete(new Total("LU", Optional.empty(), 3))));

    assertEquals(List.of("MT:null:2"), tables().rows("select * from regions"));
  }

  @Test
  void anIndexThatCannotDecideConflictsFailsTheTask() throws Exception {
    tables()
        .execute(
            "create table partly (id int, body text)",
            "create unique index on partly (id) where id > 0",
            "create table lately (id int primary key deferrable, body text)");
    List<Note> notes = List.of(new Note(1, "secret"));

    assertSays(failure(database().upsert(Note.class, "partly", "id"), notes), "no unique index");
    assertSays(failure(database().upsert(Note.class, "lately", "id"), notes), "deferrable");
  }

  @Test
  void theLastOfAKeyStaysWhenTheDriverRewritesBatches() throws Exception {
    tables().execute("create table rewritten (id int primary key, body text)");
    Database rewriting = database().property("reWriteBatchedInserts", "true");
    List<Note> notes = IntStream.range(0, 16).mapToObj(i -> new Note(i % 2, "" + i)).toList();
    String sql =
        "insert into rewritten values (:id + 2, :body)"
            + " on conflict (id) do update set body = excluded.body";

    write(rewriting.upsert(Note.class, "rewritten", "id"), notes);
    write(rewriting.execute(Note.class, sql), notes);

    assertEquals(
        List.of("0:14", "1:15", "2:14", "3:15"),
        tables().rows("select * from rewritten order by id"));
  }

  @Test
  void textGoesToEnumsAndJson() throws Exception {
    tables()
        .execute(
            "create type state as enum ('NEW')",
            "create table tickets (id text primary key, state state, details jsonb)");
    UUID kept = new UUID(0, 1);
    UUID deleted = new UUID(0, 2);

    run(
        database().onBadRecord(BadRecordPolicy.skip()).applyChanges(Ticket.class, "tickets", "id"),
        Change.serializer(Ticket.class),
        List.of(
            Change.upsert(new Ticket(kept, Thread.State.NEW, "{\"gift\":true}")),
            Change.upsert(new Ticket(kept, Thread.State.BLOCKED, "{}")),
            Change.upsert(new Ticket(kept, Thread.State.NEW, "no JSON")),
            Change.upsert(new Ticket(deleted, Thread.State.NEW, "{}")),
            Change.delete(Ticket.class, Map.of("id", deleted))));

    assertEquals(List.of(kept + ":NEW:{\"gift\": true}"), tables().rows("select * from tickets"));
  }

  @Test
  void thePreflightCheckAsksTheServerAboutPrivilegesAndTheJobsOwnSql() throws Exception {
    tables()
        .execute(
            "create user reader",
            "create table read_only (id int, body text)",
            "grant select on read_only to reader");
    Database reader = Database.at(server.url().replace("=cairn", "=reader"));
    assertSays(Tables.preflightFailure(reader.insert(Note.class, "read_only")), "may not insert");
    tables().execute("grant insert on read_only to reader");
    Tables.preflight(reader.insert(Note.class, "read_only"));

    String sql = "insert into read_only (id, %s) select :id, :body where :body is not null";
    Tables.preflight(database().execute(Note.class, sql.formatted("body")));
    assertSays(
        Tables.preflightFailure(database().execute(Note.class, sql.formatted("title"))), "title");
  }

  @Test
  void aUserWhoMayCreateNothingIsToldWhatToMakeAndCanUseAnOlderTableOfMarks() throws Exception {
    tables()
        .execute(
            "create user writer",
            "create schema poor",
            "grant usage on schema poor to writer",
            "create table poor.notes (id int, body varchar(2))");
    Database poor = Database.at(server.url().replace("=cairn", "=writer&currentSchema=poor"));
    var sink = poor.insert(Note.class, "notes");
    List<Note> notes = List.of(new Note(1, "a"));

    assertSays(failure(sink, notes), "permission denied", "create table cairn_outbox (outbox ");
    tables()
        .execute(
            "create table poor.cairn_outbox"
                + " (outbox varchar(250) not null primary key, part bigint not null)",
            "grant select, insert, update on poor.cairn_outbox to writer",
            "grant select on poor.notes to writer");
    assertSays(failure(sink, notes), "permission denied for table notes", "grant");
    tables().execute("grant insert on poor.notes to writer");
    write(sink, notes);
    assertEquals(List.of("1:a"), tables().rows("select * from poor.notes"));

    var letters = poor.onBadRecord(BadRecordPolicy.deadLetter()).insert(Note.class, "notes");
    Exception thrown =
        assertThrows(
            LocalJobException.class,
            () -> run(letters, Note.class, List.of(new Note(2, "secret"))));
    assertSays(Tables.trace(thrown), "create table cairn_dead_letters (");
  }

  @Test
  void waitsForADatabaseThatIsReadOnlyOrLocked() throws Exception {
    tables().execute("create table waited (id int, body text)");
    List<Note> notes = List.of(new Note(1, "secret"));
    Database readOnly = database().property("options", "-c default_transaction_read_only=on");
    Database impatient = database().property("options", "-c lock_timeout=100");

    var first = readOnly.insert(Note.class, "waited");
    assertSays(Tables.trace(assertThrows(IOException.class, () -> write(first, notes))), "25006");
    try (Connection other = DriverManager.getConnection(server.url());
        Statement statement = other.createStatement()) {
      statement.execute("begin; lock table waited in exclusive mode");
      var second = impatient.insert(Note.class, "waited");
      assertSays(Tables.trace(assertThrows(IOException.class, () -> write(second, notes))), "lock");
    }
  }

  @Test
  void anUnknownUserOrDatabaseFailsTheTask() {
    List<Note> notes = List.of(new Note(1, "a"));
    for (String url :
        List.of(
            server.url().replace("=cairn", "=nobody"),
            server.url().replace("/postgres?", "/no?"))) {
      var sink = Database.at(url + "&password=secret").insert(Note.class, "notes");
      assertSays(failure(sink, notes), "does not exist", "check the address");
    }
  }

  @Test
  void writersShareAConnectionOfAPoolAndLeaveNoSettingOnIt() throws Exception {
    assumeTrue(PgBouncerServer.possible(), "PgBouncer is not installed");
    tables().execute("create table pooled (id int, body text)");
    List<Note> notes = IntStream.range(0, 20).mapToObj(i -> new Note(i, "a")).toList();
    try (PgBouncerServer pool = PgBouncerServer.start(directory, server)) {
      Tables pooled = new Tables(pool.url());
      for (int writer = 0; writer < 3; writer++) {
        write(pooled.database().insert(Note.class, "pooled"), notes);
      }

      assertEquals(List.of("60"), pooled.rows("select count(*) from pooled"));
      assertEquals(List.of("0"), pooled.rows("show idle_in_transaction_session_timeout"));
      var named = pooled.database().property("prepareThreshold", "1").insert(Note.class, "pooled");
      write(named, notes);
      assertSays(failure(named, notes), "prepareThreshold=0");
    }
  }
}
