package io.cairn.connect;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.api.BadRecordPolicy;
import io.cairn.api.DeadLetter;
import io.cairn.api.Job;
import io.cairn.api.Preflight;
import io.cairn.api.Serializers;
import io.cairn.api.files.TransactionalFileSink;
import io.cairn.api.generator.GeneratorSource;
import io.cairn.local.LocalJob;
import io.cairn.testing.FakeTaskContext;
import io.cairn.testing.SinkContract;
import io.cairn.testing.SourceContract;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.connect.data.Struct;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class ConnectorTest {
  private static final Connector NUMBERS = Connector.of(NumbersConnector.class.getName());
  private static final Connector TABLE = Connector.of(TableConnector.class.getName());

  @TempDir Path directory;

  record Count(String range, int number) {}

  @Test
  void thePreflightCheckLetsTheConnectorValidateItsSettings() throws Exception {
    ((Preflight) NUMBERS.source(Count.class).get())
        .preflight(new FakeTaskContext().inOperator("orders"));
    ((Preflight) TABLE.sink(Count.class, "counts").get())
        .preflight(new FakeTaskContext().inOperator("orders"));
    Preflight wrong = (Preflight) NUMBERS.set("step", "0").source(Count.class).get();
    IOException refusal =
        assertThrows(
            IOException.class, () -> wrong.preflight(new FakeTaskContext().inOperator("orders")));
    assertTrue(String.valueOf(refusal.getMessage()).contains("step"), refusal::toString);
  }

  @BeforeEach
  void reset() {
    NumbersConnector.reset();
    TableConnector.reset();
  }

  @Test
  void goesBackExactlyToTheOffsetsOfACheckpoint() throws Exception {
    SourceContract.check(NUMBERS.source(Count.class), 300);
  }

  @Test
  void writesOnceWhereOffsetsAreKept() throws Exception {
    SinkContract.check(
        TABLE.sink(Count.class, "counts", "number"),
        number -> new Count("a", number),
        () ->
            TableConnector.rows().stream()
                .map(row -> (Struct) row.value())
                .map(row -> new Count(row.getString("range"), row.getInt32("number")))
                .toList());
    assertEquals(
        "[number]",
        TableConnector.rows().get(0).keySchema().fields().stream()
            .map(field -> field.name())
            .toList()
            .toString());
  }

  static List<String> committed(Path directory) throws IOException {
    List<String> lines = new ArrayList<>();
    Path committed = directory.resolve("committed");
    if (Files.isDirectory(committed)) {
      try (Stream<Path> files = Files.list(committed)) {
        for (Path file : files.toList()) {
          lines.addAll(Files.readAllLines(file));
        }
      }
    }
    return lines;
  }

  private interface Condition {
    boolean holds() throws Exception;
  }

  private static void until(Condition condition) throws Exception {
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(60);
    while (!condition.holds()) {
      assertTrue(System.nanoTime() < deadline, "not in time");
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(20));
    }
  }

  /** A new part of its input appears; and it hears what is safe, never too early. */
  @Test
  void dividesItsInputAnewAndHearsWhatIsSafe() throws Exception {
    try (LocalJob job =
        LocalJob.start(
            (define, arguments) ->
                define
                    .source(
                        "counts", 2, NUMBERS.source(Count.class), Serializers.records(Count.class))
                    .sink(
                        "out",
                        1,
                        () ->
                            new TransactionalFileSink<>(
                                directory.toUri(), count -> count.range() + " " + count.number())),
            Map.of())) {
      until(() -> NumbersConnector.SAFE.getOrDefault("first", 0) > 0);
      int safe = NumbersConnector.SAFE.get("first");
      until(() -> committed(directory).size() >= safe);
      NumbersConnector.more.countDown();
      until(() -> NumbersConnector.SAFE.getOrDefault("second", 0) > 100);
      job.drain();
      job.awaitEnd();
    }
    for (String range : List.of("first", "second")) {
      List<String> read =
          committed(directory).stream().filter(line -> line.startsWith(range)).toList();
      List<String> expected =
          IntStream.range(0, read.size()).mapToObj(i -> range + " " + i).sorted().toList();
      assertEquals(expected, read.stream().sorted().toList());
    }
    assertEquals(3, NumbersConnector.STOPPED.get());
  }

  @Test
  void transformsChangeItsRecords() throws Exception {
    Connector evens =
        NUMBERS
            .set("transforms", "keep, rename")
            .set("transforms.keep.type", "org.apache.kafka.connect.transforms.Filter")
            .set("transforms.keep.predicate", "counted")
            .set("transforms.keep.negate", "true")
            .set("predicates", "counted")
            .set(
                "predicates.counted.type",
                "org.apache.kafka.connect.transforms.predicates.TopicNameMatches")
            .set("predicates.counted.pattern", "num.*")
            .set("transforms.rename.type", "org.apache.kafka.connect.transforms.ReplaceField$Value")
            .set("transforms.rename.renames", "number:count");
    record Renamed(String range, int count) {}
    SourceContract.check(evens.source(Renamed.class), 50);
  }

  private static String refused(Connector connector) {
    Exception failed =
        assertThrows(
            Exception.class,
            () ->
                LocalJob.run(
                    (define, arguments) ->
                        define
                            .source(
                                "counts",
                                1,
                                connector.source(Count.class),
                                Serializers.records(Count.class))
                            .sink("out", 1, TABLE.sink(Count.class, "counts")),
                    Map.of()));
    return String.valueOf(failed.getMessage());
  }

  @Test
  void whatIsWrongIsSaidInOneLine() {
    String setting = refused(NUMBERS.set("step", "0"));
    assertTrue(setting.contains("change them with Connector.set: "), setting);
    assertTrue(setting.contains("step") && !setting.contains("\n"), setting);
    String missing = refused(Connector.of("org.example.Missing"));
    assertTrue(missing.contains("org.example.Missing is not in the job's jar"), missing);
    String other = refused(TABLE);
    assertTrue(other.contains("TableConnector is not a SourceConnector"), other);
    String converter =
        assertThrows(
                IllegalArgumentException.class, () -> NUMBERS.set("value.converter.schemas", ""))
            .getMessage();
    assertTrue(converter.contains("Leave it out"), converter);
    String key =
        assertThrows(IllegalArgumentException.class, () -> TABLE.sink(Count.class, "counts", "id"))
            .getMessage();
    assertTrue(key.contains("Count has no component 'id'"), key);
  }

  @Test
  void aRecordThatASinkRefusesGoesToTheDeadLetterSinkUnlessTheJobChoosesToFail() throws Exception {
    LocalJob.run(withDeadLetterSink(TABLE.onBadRecord(BadRecordPolicy.deadLetter())), Map.of());

    assertEquals(2, TableConnector.rows().size());
    assertEquals(List.of("REFUSED Price[amount=1E-19]"), committed(directory));
    Job failing = withDeadLetterSink(TABLE.onBadRecord(BadRecordPolicy.fail()));
    Exception thrown = assertThrows(Exception.class, () -> LocalJob.run(failing, Map.of()));
    SourceRun.assertSays("does not fit its Kafka Connect schema", SourceRun.shown(thrown));
  }

  /** Returns a job whose third record has more decimals than its schema allows. */
  private Job withDeadLetterSink(Connector output) {
    record Price(BigDecimal amount) {}
    return (define, arguments) ->
        define
            .deadLetters(
                "letters",
                () ->
                    new TransactionalFileSink<DeadLetter>(
                        directory.toUri(), letter -> letter.kind() + " " + letter.text()))
            .source(
                "prices",
                1,
                () ->
                    new GeneratorSource<>(
                        i -> new Price(BigDecimal.valueOf(1, 17 + (int) i)), 3, 0),
                Serializers.records(Price.class))
            .sink("out", 1, output.sink(Price.class, "prices"));
  }
}
