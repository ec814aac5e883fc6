package io.cairn.connect;

import static io.cairn.connect.ScriptedConnectors.writing;
import static io.cairn.connect.SourceRun.assertSays;
import static io.cairn.connect.SourceRun.shown;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.api.BadRecordPolicy;
import io.cairn.api.Sink;
import io.cairn.api.outbox.Outbox;
import io.cairn.api.outbox.RefusedRecordsException;
import io.cairn.api.outbox.RefusedRecordsException.Refusal;
import io.cairn.testing.FakeTaskContext;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What a sink connector may rely on, and what becomes of its failures. */
class ConnectSinkTest {
  private static final List<Integer> WRITTEN = new ArrayList<>();
  private static final Map<TopicPartition, Long> NEXT = new HashMap<>();
  private static final AtomicBoolean ONCE = new AtomicBoolean();

  record Order(int id) {}

  /** Writes when it flushes, and keeps its offsets with its output. It refuses negative ids. */
  public static class Table extends ScriptedConnectors.Writes {
    final List<SinkRecord> held = new ArrayList<>();

    @Override
    public void open(Collection<TopicPartition> partitions) {
      partitions.forEach(one -> context.offset(one, NEXT.getOrDefault(one, -1L)));
    }

    @Override
    public void put(Collection<SinkRecord> records) {
      held.addAll(records);
    }

    @Override
    public void flush(Map<TopicPartition, OffsetAndMetadata> offsets) {
      List<Integer> ids = held.stream().map(one -> ((Struct) one.value()).getInt32("id")).toList();
      if (ids.stream().anyMatch(id -> id < 0)) {
        throw new ConnectException(new SQLException("the rows " + ids + " fail a check", "23514"));
      }
      WRITTEN.addAll(ids);
      offsets.forEach((partition, next) -> NEXT.put(partition, next.offset()));
      held.clear();
    }
  }

  /** Never says what it has written. */
  public static final class NeverReporting extends Table {
    @Override
    public Map<TopicPartition, OffsetAndMetadata> preCommit(
        Map<TopicPartition, OffsetAndMetadata> offsets) {
      return Map.of();
    }
  }

  /** Drops what it holds once, and asks for it again. */
  public static final class Rewinding extends Table {
    @Override
    public void flush(Map<TopicPartition, OffsetAndMetadata> offsets) {
      if (!held.isEmpty() && ONCE.getAndSet(false)) {
        offsets.keySet().forEach(one -> context.offset(one, held.get(0).kafkaOffset()));
        held.clear();
      } else {
        super.flush(offsets);
      }
    }
  }

  /** Loses its connection once, and does not say that this passes. */
  public static final class Disconnected extends Table {
    @Override
    public void put(Collection<SinkRecord> records) {
      if (!records.isEmpty() && ONCE.getAndSet(false)) {
        throw new ConnectException(new SQLException("the connection is lost", "08006"));
      }
      super.put(records);
    }
  }

  /** Pauses its input when it is opened, and resumes at the next call. */
  public static final class Pausing extends Table {
    private boolean paused;

    @Override
    public void open(Collection<TopicPartition> partitions) {
      context.pause(partitions.toArray(TopicPartition[]::new));
      context.timeout(1);
      paused = true;
    }

    @Override
    public void put(Collection<SinkRecord> records) {
      assertTrue(!paused || records.isEmpty(), "records came during the pause");
      context.resume(context.assignment().toArray(TopicPartition[]::new));
      paused = false;
      super.put(records);
    }
  }

  @BeforeEach
  void reset() {
    WRITTEN.clear();
    NEXT.clear();
    ONCE.set(true);
  }

  private static Sink<Order> open(Connector connector, Duration timeout) throws Exception {
    var store =
        new ConnectStore<>(connector, "orders", StructForm.of(Order.class, List.of()), timeout);
    Sink<Order> sink = new Outbox<>(store::numbered, store.serializer(), store);
    sink.open(new FakeTaskContext().inOperator("orders"));
    sink.restore(List.of());
    return sink;
  }

  private static Sink<Order> open(Connector connector) throws Exception {
    return open(connector, Duration.ofMinutes(1));
  }

  /** Delivers as an agent does, and returns the failures that it had to wait for. */
  static List<String> deliver(Sink<Order> sink, List<Integer> ids) throws Exception {
    for (int id : ids) {
      sink.write(new Order(id));
    }
    byte[] transaction = sink.prepare(1).orElseThrow();
    List<String> waitedFor = new ArrayList<>();
    while (waitedFor.size() < 5) {
      try {
        sink.commit(transaction);
        return waitedFor;
      } catch (IOException e) {
        waitedFor.add(shown(e));
      }
    }
    throw new AssertionError("it is stuck: " + waitedFor);
  }

  private static List<Integer> ids(int from, int to) {
    return IntStream.range(from, to).boxed().toList();
  }

  @Test
  @Tag("slow")
  void aJobWithoutStateDoesNotUseTheOffsetsOfAnEarlierOne() throws Exception {
    deliver(open(writing(Table.class)), ids(0, 10));
    while (System.currentTimeMillis() * 1_000 < NEXT.values().iterator().next()) {
      Thread.onSpinWait();
    }
    deliver(open(writing(Table.class)), ids(10, 40));
    assertEquals(ids(0, 40), WRITTEN);
  }

  @Test
  void aConnectorThatClaimsOffsetsWhichItWasNeverGivenIsRefused() throws Exception {
    NEXT.put(new TopicPartition("orders", 0), Long.MAX_VALUE);
    Sink<Order> sink = open(writing(Table.class));
    Exception failure = assertThrows(IllegalStateException.class, () -> deliver(sink, ids(0, 3)));
    assertSays("would drop this job's records", shown(failure));
  }

  @Test
  void aConnectorThatNeverSaysWhatItHasWrittenEndsTheTask() throws Exception {
    Sink<Order> sink = open(writing(NeverReporting.class), Duration.ofMillis(20));
    Exception failure = assertThrows(IllegalStateException.class, () -> deliver(sink, ids(0, 3)));
    assertSays("preCommit gives no offsets", shown(failure));
  }

  @Test
  void anErrorThatTheConnectorRaisesEndsTheTask() throws Exception {
    Sink<Order> sink = open(writing(Table.class));
    ScriptedConnectors.Writing.raise(new IllegalStateException("the table is gone"));
    Exception failure = assertThrows(IllegalStateException.class, () -> deliver(sink, ids(0, 3)));
    assertSays("the table is gone", shown(failure));
  }

  @Test
  void recordsThatATaskAsksForAgainAreGivenAgain() throws Exception {
    assertEquals(1, deliver(open(writing(Rewinding.class)), ids(0, 3)).size());
    assertEquals(ids(0, 3), WRITTEN);
  }

  @Test
  void aTaskGetsNoRecordsWhileItHasPausedItsInput() throws Exception {
    assertEquals(List.of(), deliver(open(writing(Pausing.class)), ids(0, 3)));
    assertEquals(ids(0, 3), WRITTEN);
  }

  @Test
  void aLostConnectionIsWaitedFor() throws Exception {
    assertSays("connection is lost", deliver(open(writing(Disconnected.class)), ids(0, 3)).get(0));
    assertEquals(ids(0, 3), WRITTEN);
  }

  @Test
  void aConnectorThatTheJobLacksIsNotWaitedFor() {
    Exception failure =
        assertThrows(IllegalStateException.class, () -> open(Connector.of("org.example.Missing")));
    assertSays("is not in the job's jar", shown(failure));
  }

  @Test
  void refusedRecordsAreFoundAndSkippedIfTheJobSaysSo() throws Exception {
    List<Integer> given = new ArrayList<>(ids(0, 1_200));
    given.add(700, -1);
    given.add(3, -2);
    deliver(open(writing(Table.class).onBadRecord(BadRecordPolicy.skip())), given);
    assertEquals(ids(0, 1_200), WRITTEN);
  }

  @Test
  void aRefusedRecordIsNamedByItsPositionAndNotItsValues() throws Exception {
    Sink<Order> sink = open(writing(Table.class));
    String failure =
        shown(assertThrows(IllegalStateException.class, () -> deliver(sink, List.of(1, -4711, 2))));
    assertSays("record 2: ScriptedConnectors$Writing refuses it with SQLSTATE 23514", failure);
    assertFalse(failure.contains("4711"), failure);
  }

  @Test
  void aNullOutsideAnOptionalIsABadRecordThatNamesItsComponent() throws Exception {
    record Note(int id, String text, List<String> tags) {}
    var store =
        new ConnectStore<>(writing(Table.class), "notes", StructForm.of(Note.class, List.of()));
    store.open(new FakeTaskContext().inOperator("orders"));
    store.takeOver("notes");
    Note good = new Note(1, "a", List.of());
    Map<String, Note> bad =
        Map.of(
            "Note.text",
            new Note(2, null, List.of()),
            "Note.tags",
            new Note(3, "a", Collections.singletonList(null)));

    for (Map.Entry<String, Note> one : bad.entrySet()) {
      var records = List.of(store.numbered(good), store.numbered(one.getValue()));
      Refusal refusal =
          assertThrows(RefusedRecordsException.class, () -> store.write("notes", 1, records))
              .refusals()
              .get(0);
      assertEquals(1, refusal.index());
      assertSays(one.getKey() + " is null or contains null", refusal.reason());
    }
  }

  @Test
  void aSinkWithKeysTellsTheJobItsKey() {
    record Line(int id, String text) {}
    Connector table = writing(Table.class);
    var key = ((ConnectSink<Line>) table.sink(Line.class, "lines", "id")).outputKey().orElseThrow();
    assertEquals(key.selector().apply(new Line(1, "a")), key.selector().apply(new Line(1, "b")));
    assertNotEquals(key.selector().apply(new Line(1, "a")), key.selector().apply(new Line(2, "a")));
    assertTrue(((ConnectSink<Line>) table.sink(Line.class, "lines")).outputKey().isEmpty());
  }

  @Test
  void alarmsNameTheServerWithoutItsPassword() {
    Connector jdbc = CopiesJob.copies("jdbc:postgresql://db1/shop?password=sesame");
    assertEquals(
        "JdbcSinkConnector at jdbc:postgresql://db1/shop",
        new ConnectStore<>(jdbc, "orders", StructForm.of(Order.class, List.of())).describe());
  }
}
