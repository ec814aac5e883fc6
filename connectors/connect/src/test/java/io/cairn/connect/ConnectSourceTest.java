package io.cairn.connect;

import static io.cairn.connect.ScriptedConnectors.reading;
import static io.cairn.connect.SourceRun.assertSays;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.api.BadRecordException;
import io.cairn.api.BadRecordPolicy;
import io.cairn.api.Change;
import io.cairn.api.DeadLetter;
import io.cairn.api.Serializers;
import io.cairn.api.SideOutput;
import io.cairn.api.TypedInput;
import io.cairn.formats.Required;
import io.cairn.testing.FakeTaskContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.errors.RetriableException;
import org.apache.kafka.connect.source.SourceRecord;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What a source connector may rely on, and what becomes of its failures and bad records. */
@Tag("slow")
class ConnectSourceTest {
  private static final Queue<SourceRecord> INPUT = new ConcurrentLinkedQueue<>();
  private static final List<Object> CALLS = new CopyOnWriteArrayList<>();
  private static final AtomicBoolean AWAY = new AtomicBoolean();
  private static final Semaphore MAY_START = new Semaphore(0);

  private static final Connector QUEUE = reading(Queued.class);

  record Order(int id, int amount) {}

  /** Gives what the test has put into the queue, unless its server is away. */
  public static class Queued extends ScriptedConnectors.Reads {
    @Override
    public @Nullable List<SourceRecord> poll() {
      if (AWAY.get()) {
        throw new RetriableException("no answer from amqp://ann:sesame@queue1 with open-sesame");
      }
      SourceRecord next = INPUT.poll();
      return next == null ? null : List.of(next);
    }

    @Override
    public void commitRecord(SourceRecord record, RecordMetadata metadata) {
      CALLS.add(record);
    }

    @Override
    public void stop() {
      CALLS.add("stop");
    }
  }

  /** Its start lasts until the test ends it. */
  public static final class SlowToStart extends Queued {
    @Override
    public void start(Map<String, String> settings) {
      CALLS.add("start begins");
      MAY_START.acquireUninterruptibly();
      CALLS.add("start ends");
    }
  }

  /** It quotes its settings when it fails. */
  public static final class Talkative extends Queued {
    @Override
    public void start(Map<String, String> settings) {
      throw new ConnectException("login failed", new IllegalStateException(settings.toString()));
    }
  }

  @BeforeEach
  void reset() {
    INPUT.clear();
    CALLS.clear();
    AWAY.set(false);
  }

  private static SourceRecord put(int id, @Nullable Object amount) {
    SourceRecord record =
        new SourceRecord(
            Map.of("queue", "a"),
            Map.of("at", id),
            "orders",
            null,
            Map.of("id", id),
            null,
            amount == null ? null : Map.of("id", id, "amount", amount));
    INPUT.add(record);
    return record;
  }

  @Test
  void aTaskGetsItsOwnRecordsBackBeforeItIsStopped() throws Exception {
    SourceRecord given = put(1, 5);
    try (var run = new SourceRun<>(QUEUE.source(Order.class))) {
      run.untilRead(1);
      assertEquals(List.of(), CALLS);
      run.checkpoint();
    }
    assertEquals(List.of(given, "stop"), CALLS);
    assertSame(given, CALLS.get(0));
  }

  @Test
  void aTaskIsStoppedOnlyOnceItsStartHasReturned() throws Exception {
    var run = new SourceRun<>(reading(SlowToStart.class).source(Order.class));
    run.until(() -> !CALLS.isEmpty());
    Thread closing = new Thread(run::close);
    closing.start();
    while (closing.isAlive() && closing.getState() != Thread.State.TIMED_WAITING) {
      Thread.onSpinWait();
    }
    MAY_START.release();
    closing.join();
    assertEquals(List.of("start begins", "start ends", "stop"), CALLS);
  }

  @Test
  void anOutageIsReportedWithoutPasswordsAndIsNoIdleness() throws Exception {
    try (var run =
        new SourceRun<>(QUEUE.set("queue.password", "open-sesame").source(Order.class))) {
      run.until(run::isIdle);
      AWAY.set(true);
      run.until(() -> run.source.inputTrouble().isPresent() && !run.isIdle());
      assertSays(
          "no answer from amqp://ann:***@queue1 with ***", run.source.inputTrouble().orElseThrow());
      AWAY.set(false);
      put(1, 5);
      run.untilRead(1);
      assertEquals(Optional.empty(), run.source.inputTrouble());
    }
  }

  @Test
  void noCauseOfAFailureShowsAPassword() throws Exception {
    Connector talkative =
        reading(Talkative.class)
            .set("database.password", "open-sesame")
            .set("url", "jdbc:mysql://db1/shop?user=ann&password=sesame2");
    try (var run = new SourceRun<>(talkative.source(Order.class))) {
      String failure = run.untilFailure();
      assertSays("login failed", failure);
      assertSays("jdbc:mysql://db1/shop", failure);
      assertFalse(failure.contains("sesame"), failure);
    }
  }

  @Test
  void aBadRecordFailsTheTaskWithItsPositionAndNotItsValues() throws Exception {
    put(7, "private");
    try (var run = new SourceRun<>(QUEUE.source(Order.class))) {
      String failure = run.untilFailure();
      assertSays("bad record at 'orders' {at=7}: its value for Order.amount does not fit", failure);
      assertFalse(failure.contains("private"), failure);
    }
  }

  @Test
  void whatATransformOrTheConversionRefusesBecomesADeadLetter() throws Exception {
    put(1, "private");
    INPUT.add(new SourceRecord(Map.of("queue", "a"), Map.of("at", 2), "orders", null, "no map"));
    put(3, 5);
    Connector connector =
        QUEUE
            .set("transforms", "some")
            .set("transforms.some.type", "org.apache.kafka.connect.transforms.ReplaceField$Value")
            .set("transforms.some.include", "id,amount")
            .onBadRecord(BadRecordPolicy.deadLetter());
    assertThrows(
        IllegalArgumentException.class, () -> new SourceRun<>(connector.source(Order.class)));
    var letters = new SideOutput<>("bad", Serializers.records(BadSourceRecord.class));
    try (var run = new SourceRun<>(connector.deadLetters(letters).source(Order.class))) {
      run.untilRead(1);
      assertEquals(List.of(new Order(3, 5)), run.read);
      assertEquals(2, run.side.size());
      assertSays("private", ((BadSourceRecord) run.side.get(0)).value().orElseThrow());
      assertSays("a transform threw DataException", ((BadSourceRecord) run.side.get(1)).error());
    }
  }

  @Test
  void badRecordsGoToTheDeadLetterSinkOfTheJobWithoutALimit() throws Exception {
    put(1, "many");
    put(2, 5);
    try (var run =
        new SourceRun<>(
            QUEUE.source(Order.class), new FakeTaskContext().withDeadLetterSink(true))) {
      run.untilRead(1);
      assertEquals(1, run.side.size());
      DeadLetter letter = (DeadLetter) run.side.get(0);
      assertEquals(DeadLetter.Kind.BROKEN, letter.kind());
      assertEquals("'orders' {at=1}", letter.position());
      assertSays("\"amount\":\"many\"", letter.text());
      assertSays("Order.amount does not fit", letter.reason());

      for (int i = 0; i <= BadRecordPolicy.DEFAULT_LIMIT; i++) {
        put(3 + i, "many");
      }
      put(1_000, 6);
      run.untilRead(2);
      assertEquals(2 + BadRecordPolicy.DEFAULT_LIMIT, run.side.size());
    }
  }

  @Test
  void thePolicyOfASourceWinsOverTheDeadLetterSinkOfTheJob() throws Exception {
    put(1, "many");
    Connector failing = QUEUE.onBadRecord(BadRecordPolicy.fail());
    try (var run =
        new SourceRun<>(
            failing.source(Order.class), new FakeTaskContext().withDeadLetterSink(true))) {
      assertSays("bad record at 'orders' {at=1}", run.untilFailure());
      assertEquals(List.of(), run.side);
    }
  }

  @Test
  void theSideOutputOfASourceWinsOverTheDeadLetterSinkOfTheJob() throws Exception {
    put(1, "many");
    put(2, 5);
    Connector own =
        QUEUE
            .onBadRecord(BadRecordPolicy.deadLetter())
            .deadLetters(new SideOutput<>("bad", Serializers.records(BadSourceRecord.class)));
    try (var run =
        new SourceRun<>(own.source(Order.class), new FakeTaskContext().withDeadLetterSink(true))) {
      run.untilRead(1);
      assertEquals(
          List.of(BadSourceRecord.class), run.side.stream().map(Object::getClass).toList());
    }
  }

  @Test
  void aRecordWithoutARequiredValueIsBad() throws Exception {
    @Required
    record Named(int id, String name) {}
    put(1, 5);
    try (var run = new SourceRun<>(QUEUE.source(Named.class))) {
      assertSays("its value for Named.name does not fit", run.untilFailure());
    }
  }

  @Test
  void sourcesKnowTheSerializerOfTheirRecords() {
    assertEquals(Serializers.records(Order.class).schema(), schemaOf(QUEUE.source(Order.class)));
    assertEquals(Change.serializer(Order.class).schema(), schemaOf(QUEUE.changes(Order.class)));
  }

  private static String schemaOf(Object source) {
    return ((TypedInput<?>) source).recordSerializer().orElseThrow().schema();
  }

  @Test
  void aRecordThatTheOutputRefusesIsSkippedIfTheJobSaysSo() throws Exception {
    put(1, 0);
    put(2, 5);
    List<Order> taken = new ArrayList<>();
    try (var run = new SourceRun<>(QUEUE.onBadRecord(BadRecordPolicy.skip()).source(Order.class))) {
      while (taken.isEmpty()) {
        var unused =
            run.source.poll(
                order -> {
                  if (order.amount() == 0) {
                    throw new BadRecordException("it has no timestamp");
                  }
                  taken.add(order);
                });
      }
    }
    assertEquals(List.of(new Order(2, 5)), taken);
  }

  @Test
  void aTombstoneOfAnyConnectorIsADeleteOfItsKey() throws Exception {
    put(1, 5);
    put(1, null);
    try (var run = new SourceRun<>(QUEUE.changes(Order.class))) {
      run.untilRead(2);
      assertEquals(
          List.of(Change.upsert(new Order(1, 5)), Change.delete(Order.class, Map.of("id", 1))),
          run.read);
    }
  }

  @Test
  void versionsOfDebeziumThatLoseRowsAreWarnedOf() {
    for (String old : List.of("2.7.4.Final", "3.6.0.Final", "3.6.4.Final", "3.7.0.Final")) {
      assertSays(old, DebeziumSettings.versionWarning(old).orElseThrow());
    }
    for (String exact : List.of("3.7.1.Final", "3.10.0.Final", "4.0.0.Alpha1")) {
      assertTrue(DebeziumSettings.versionWarning(exact).isEmpty(), exact);
    }
  }

  @Test
  void settingsThatWouldMissDeletesAreRefusedForChanges() {
    Connector postgres = Connector.of(DebeziumSettings.POSTGRES);
    Map.of("snapshot.mode", "when_needed", "slot.drop.on.stop", "true")
        .forEach(
            (name, value) ->
                assertSays(
                    name,
                    SourceRun.shown(
                        assertThrows(
                            IllegalArgumentException.class,
                            () -> postgres.set(name, value).changes(Order.class)))));
  }
}
