package io.cairn.jdbc;

import static io.cairn.jdbc.Tables.assertSays;
import static io.cairn.jdbc.Tables.failure;
import static io.cairn.jdbc.Tables.indexes;
import static io.cairn.jdbc.Tables.refusals;
import static io.cairn.jdbc.Tables.run;
import static io.cairn.jdbc.Tables.write;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.cairn.api.BadRecordPolicy;
import io.cairn.api.Change;
import io.cairn.api.Job;
import io.cairn.api.Serializers;
import io.cairn.api.generator.GeneratorSource;
import io.cairn.api.outbox.RefusedRecordsException.Refusal;
import io.cairn.local.LocalJob;
import io.cairn.servers.MariaDbServer;
import io.cairn.testing.SinkContract;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The rules on MariaDB, and what only it has. */
@Tag("slow")
class MariaDbIT extends TableRules {
  @TempDir static Path directory;
  private static MariaDbServer server;

  record Measure(int id, double amount) {}

  @BeforeAll
  static void start() throws Exception {
    assumeTrue(MariaDbServer.possible(), "MariaDB is not installed");
    server = MariaDbServer.start(directory);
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

  /** Sessions begin as on a server that is not strict and not in UTC. */
  @Override
  Database database() {
    return Database.at(server.url() + "&sessionVariables=sql_mode='',time_zone='+05:00'");
  }

  @Override
  String inUtc(String select) {
    return "set statement time_zone = '+00:00' for " + super.inUtc(select);
  }

  @Test
  void keepsWhatSinksPromise() throws Exception {
    tables().execute("create table contract (id int, body text)");

    SinkContract.check(
        database().insert(Note.class, "contract"),
        number -> new Note(number, "a"),
        () ->
            tables().rows("select id from contract").stream()
                .map(id -> new Note(Integer.parseInt(id), "a"))
                .toList());
  }

  @Test
  void rowsAndDeadLettersAreExactThoughTheDatabaseCrashes() throws Exception {
    tables().execute("create table crashes (id int, body varchar(2))");
    var sink =
        database()
            .onBadRecord(BadRecordPolicy.deadLetter())
            .deadLetterTable("crash_letters")
            .insert(Note.class, "crashes");
    Job job =
        (define, arguments) ->
            define
                .source(
                    "notes",
                    1,
                    () ->
                        new GeneratorSource<>(
                            i -> new Note((int) i, i % 100 == 0 ? "long" : "a"), 4_000, 1_000),
                    Serializers.records(Note.class))
                .sink("out", 1, sink);

    try (LocalJob running = LocalJob.start(job, Map.of())) {
      long deadline = System.nanoTime() + Duration.ofMinutes(2).toNanos();
      while (tables().rows("select id from crashes limit 1").isEmpty()) {
        assertTrue(System.nanoTime() < deadline, "no row has arrived");
      }
      server.crash();
      running.awaitEnd();
    }

    assertEquals(
        List.of("3960:3960"), tables().rows("select count(*), count(distinct id) from crashes"));
    assertEquals(
        List.of("40:40"),
        tables().rows("select count(*), count(distinct row_json) from crash_letters"));
  }

  @Test
  void refusesATableWithoutTransactions() throws Exception {
    tables().execute("create table plain (id int, body text) engine=MyISAM");
    List<Note> notes = List.of(new Note(1, "a"));
    String sql = "insert into plain values (:id, :body)";

    assertSays(failure(database().insert(Note.class, "plain"), notes), "MyISAM", "engine=InnoDB");
    assertSays(failure(database().execute(Note.class, sql), notes), "MyISAM");
    assertEquals(List.of(), tables().rows("select id from plain"));
  }

  @Test
  void zeroIsAKeyLikeAnyOtherInAnAutomaticColumn() throws Exception {
    tables().execute("create table counted (id int auto_increment primary key, body text)");

    write(
        database().upsert(Note.class, "counted", "id"),
        List.of(new Note(0, "a"), new Note(0, "b")));

    assertEquals(List.of("0:b"), tables().rows("select * from counted"));
  }

  @Test
  void aNumberDeletesOnlyItsOwnRowFromATableWithTextKeys() throws Exception {
    tables()
        .execute(
            "create table codes (id varchar(9) primary key, body text)",
            "insert into codes values ('1', 'a'), ('01', 'b')");

    run(
        database().applyChanges(Note.class, "codes", "id"),
        Change.serializer(Note.class),
        List.of(Change.delete(Note.class, Map.of("id", 1))));

    assertEquals(List.of("01:b"), tables().rows("select * from codes"));
  }

  @Test
  void signalsForeignCharactersAndNumbersThatAreNotFiniteAreBadRecords() throws Exception {
    tables()
        .execute(
            "create table signals (id int, body varchar(20) character set latin1)",
            "create trigger guard before insert on signals for each row if new.id = 1 then"
                + " signal sqlstate '45000' set message_text = new.body; end if",
            "create table measures (id int, amount double)");
    List<Note> notes = List.of(new Note(0, "a"), new Note(1, "secret"), new Note(2, "secret €λ"));
    List<Measure> measures = List.of(new Measure(0, 1), new Measure(1, Double.NaN));

    List<Refusal> found = refusals(database().insert(Note.class, "signals"), notes);

    assertEquals(List.of(1, 2), indexes(found));
    assertSays(found.get(0).reason(), "trigger");
    assertSays(found.get(1).reason(), "column body");
    assertEquals(
        List.of(1), indexes(refusals(database().insert(Measure.class, "measures"), measures)));
  }

  @Test
  void aRowThatIsLargerThanAPacketBecomesADeadLetterThatFits() throws Exception {
    tables()
        .execute(
            "create table large (id int, body longtext)", "set global max_allowed_packet = 262144");
    Database letters =
        database().onBadRecord(BadRecordPolicy.deadLetter()).deadLetterTable("large_letters");
    String fits = "x".repeat(100_000);
    try {
      run(
          letters.insert(Note.class, "large"),
          Note.class,
          List.of(
              new Note(1, fits),
              new Note(2, fits),
              new Note(3, fits),
              new Note(4, "'".repeat(300_000))));
    } finally {
      tables().execute("set global max_allowed_packet = default");
    }

    assertEquals(List.of("1", "2", "3"), tables().rows("select id from large order by id"));
    assertSays(
        tables().rows("select error_text from large_letters").get(0), "cut", "max_allowed_packet");
  }

  @Test
  void waitsForALockAndForAServerThatIsReadOnlyButNotForAWrongPassword() throws Exception {
    tables()
        .execute(
            "create table waited (id int primary key, body text)",
            "create user writer identified by 'secret-one'",
            "grant all on cairn.* to writer");
    String url = server.url().replace("=root", "=writer&password=secret-one");
    var sink =
        Database.at(url + "&sessionVariables=innodb_lock_wait_timeout=1")
            .upsert(Note.class, "waited", "id");
    List<Note> notes = List.of(new Note(1, "secret"));

    try (Connection other = DriverManager.getConnection(server.url());
        Statement statement = other.createStatement()) {
      statement.execute("begin");
      statement.execute("insert into waited values (1, 'a')");
      assertSays(Tables.trace(assertThrows(IOException.class, () -> write(sink, notes))), "Lock");
    }
    tables().execute("set global read_only = on");
    try {
      Exception thrown = assertThrows(IOException.class, () -> write(sink, notes));
      assertSays(Tables.trace(thrown), "read-only");
    } finally {
      tables().execute("set global read_only = off");
    }
    var wrong = Database.at(url.replace("-one", "-two")).insert(Note.class, "waited");
    assertSays(failure(wrong, notes), "Access denied", "password");
  }
}
