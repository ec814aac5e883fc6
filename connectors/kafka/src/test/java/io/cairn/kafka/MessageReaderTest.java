package io.cairn.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import io.cairn.api.BadRecordPolicy;
import io.cairn.api.DeadLetter;
import io.cairn.api.Serializers;
import io.cairn.formats.Messages;
import io.cairn.formats.RegistryException;
import io.cairn.formats.SchemaRegistry;
import io.cairn.testing.FakeTaskState;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class MessageReaderTest {
  /** No test here connects to it. */
  private static final Kafka KAFKA = Kafka.at("unused");

  private static final TopicInput<Order> ORDERS = KAFKA.source("t", Messages.json(Order.class));

  record Order(int id) {}

  private static <T> SourceRun<T> run(TopicInput<T> input) {
    return new SourceRun<>(input, FakeTaskState.NONE);
  }

  private static ConsumerRecord<byte[], byte[]> message(long offset, byte[] value) {
    return new ConsumerRecord<>("t", 3, offset, null, value);
  }

  private static <T> SourceRun<T> read(TopicInput<T> input, SourceRun<T> run, String... values)
      throws Exception {
    MessageReader<T> reader = new MessageReader<>(input, input.form().get(), run.context);
    for (int i = 0; i < values.length; i++) {
      byte[] value = values[i].isEmpty() ? null : values[i].getBytes(UTF_8);
      assertTrue(reader.emit(message(i, value), run));
    }
    return run;
  }

  /** An empty value stands for a tombstone. */
  private static <T> SourceRun<T> read(TopicInput<T> input, String... values) throws Exception {
    return read(input, run(input), values);
  }

  private static void assertRefused(TopicInput<?> input, String value, String reason) {
    Exception failure = assertThrows(IllegalStateException.class, () -> read(input, value));
    assertEquals(
        "bad record at t/3: the message at offset 0 cannot be read: "
            + reason
            + "; to go on without it: cairn job bad-records 1 in skip",
        failure.getMessage());
    assertNull(failure.getCause());
  }

  @Test
  void aFailureGivesThePositionAndTheWayOutButNoValue() {
    assertRefused(ORDERS, "secret", "it is not valid JSON");
    assertRefused(ORDERS, "null", "it is not a JSON object");
    assertRefused(ORDERS, "{\"id\": \"secret\"}", "its field id is missing or does not fit Order");
    var numbers = Messages.of(bytes -> Long.valueOf(new String(bytes, UTF_8)), n -> new byte[0]);
    assertRefused(KAFKA.source("t", numbers), "secret", "its parser threw NumberFormatException");
    var nulls = Messages.<String>of(bytes -> null, text -> new byte[0]);
    assertRefused(KAFKA.source("t", nulls), "secret", "its parser returned null");
  }

  @Test
  void aTombstoneFollowsAPolicyThatTheJobHasChosen() throws Exception {
    var strict = ORDERS.onBadRecord(BadRecordPolicy.fail());
    assertRefused(strict, "", "it has no value (a tombstone)");
    var keeping = readInJobWithSink(ORDERS.onBadRecord(BadRecordPolicy.deadLetter()), "");
    assertEquals(
        "it has no value (a tombstone)", ((DeadLetter) keeping.deadLetters.get(0)).reason());

    var filtering = strict.<Order>reading(() -> message -> null);
    for (var input : List.of(ORDERS, strict.ignoreTombstones(), filtering)) {
      assertEquals(Map.of("kafka_ignored_messages", 1L), read(input, "").counters);
    }
  }

  @Test
  void onlyAPolicyLimitsBadMessagesInARow() throws Exception {
    String[] many = SourceTopics.rows("bad", 0, 500).toArray(String[]::new);
    assertEquals(
        Map.of("bad_records", 500L, "kafka_broken_messages", 500L),
        read(ORDERS.onBadRecord(BadRecordPolicy.skip().upTo(Long.MAX_VALUE)), many).counters);

    var limited = ORDERS.onBadRecord(BadRecordPolicy.skip().upTo(2));
    assertEquals(List.of(new Order(1)), read(limited, "a", "b", "{\"id\":1}", "c", "d").read);
    Exception failure = assertThrows(Exception.class, () -> read(limited, "a", "b", "c"));
    assertTrue(failure.getMessage().contains("more than 2 in a row"), "" + failure);
  }

  @Test
  void theCommandReplacesTheChoiceOfTheJob() throws Exception {
    var strict = ORDERS.onBadRecord(BadRecordPolicy.fail());
    var skipping = read(strict, run(strict).commanded(BadRecordPolicy.skip()), "bad");
    assertEquals(List.of(), skipping.deadLetters);
    var keeping =
        read(
            strict,
            run(strict).withDeadLetterSink().commanded(BadRecordPolicy.deadLetter()),
            "bad");
    assertEquals("bad", ((DeadLetter) keeping.deadLetters.get(0)).text());
  }

  @Test
  void deadLettersWithoutAPlaceAreRefused() {
    var input = ORDERS.onBadRecord(BadRecordPolicy.deadLetter());

    Exception failure = assertThrows(IllegalArgumentException.class, () -> run(input).open());

    assertTrue(failure.getMessage().endsWith("add job.deadLetters(…)"), failure.getMessage());
  }

  private static <T> SourceRun<T> readInJobWithSink(TopicInput<T> input, String... values)
      throws Exception {
    return read(input, run(input).withDeadLetterSink(), values);
  }

  @Test
  void badMessagesGoToTheJobsDeadLetterSinkWithTheirPositions() throws Exception {
    var run = readInJobWithSink(ORDERS, "{\"id\":1}", "", "a\0b", "{\"id\":2}");

    assertEquals(List.of(new Order(1), new Order(2)), run.read);
    assertEquals(1, run.deadLetters.size(), "a tombstone is no dead letter");
    DeadLetter letter = (DeadLetter) run.deadLetters.get(0);
    assertEquals(DeadLetter.Kind.BROKEN, letter.kind());
    assertEquals("topic t, partition 3, offset 2", letter.position());
    assertEquals("a\uFFFDb", letter.text());
    assertEquals(-1, letter.reason().indexOf(0));
    String[] many = SourceTopics.rows("bad", 0, 500).toArray(String[]::new);
    assertEquals(500, readInJobWithSink(ORDERS, many).deadLetters.size());
  }

  @Test
  void aChoiceForTheSourceComesBeforeTheJobsDeadLetterSink() throws Exception {
    var strict = ORDERS.onBadRecord(BadRecordPolicy.fail());
    assertThrows(IllegalStateException.class, () -> readInJobWithSink(strict, "bad"));
    var skipping = ORDERS.onBadRecord(BadRecordPolicy.skip());
    assertEquals(List.of(), readInJobWithSink(skipping, "bad").deadLetters);
    var limited = ORDERS.onBadRecord(BadRecordPolicy.deadLetter().upTo(2));
    assertEquals(2, readInJobWithSink(limited, "a", "b").deadLetters.size());
    assertThrows(IllegalStateException.class, () -> readInJobWithSink(limited, "a", "b", "c"));
  }

  @Test
  void aSourceKnowsItsRecordTypeIfItsMessageFormDoes() {
    var adjusted = ORDERS.group("g").ignoreTombstones().onBadRecord(BadRecordPolicy.skip());

    assertEquals(
        Serializers.records(Order.class).schema(),
        adjusted.recordSerializer().orElseThrow().schema());
    assertTrue(adjusted.<String>reading(() -> Message::keyText).recordSerializer().isEmpty());
    var own = Messages.of(bytes -> bytes.length, length -> new byte[length]);
    assertTrue(KAFKA.source("t", own).recordSerializer().isEmpty());
  }

  @Test
  void aMessageWaitsForTheRegistryAndIsBadOnlyIfThatLacksItsSchema() throws Exception {
    AtomicInteger status = new AtomicInteger(429);
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/",
        call -> {
          int now = status.get();
          call.sendResponseHeaders(now, 0);
          call.getResponseBody().write(("{\"error_code\": " + now + "03}").getBytes(UTF_8));
          call.close();
        });
    server.start();
    try {
      var registry = SchemaRegistry.at("http://127.0.0.1:" + server.getAddress().getPort());
      var input = KAFKA.source("t", registry.avro(Order.class));
      var run = run(input).withDeadLetterSink();
      var reader = new MessageReader<>(input, input.form().get(), run.context);
      var message = message(0, new byte[] {0, 0, 0, 0, 9, 2});

      String waiting = registry + " answers schemas/ids/9 with status 429";
      Faults.until(
          "429", () -> !reader.emit(message, run) && reader.trouble().orElse("").contains(waiting));
      assertEquals(List.of(), run.deadLetters);

      status.set(404);
      Faults.until("404", () -> reader.emit(message, run));
      assertTrue(run.deadLetters.toString().contains("has no schema with this id"));
      assertFalse(reader.trouble().isPresent());

      status.set(401);
      assertThrows(
          RegistryException.class,
          () -> {
            while (!reader.emit(message, run)) {
              Thread.onSpinWait();
            }
          });
      assertEquals(1, run.deadLetters.size());
    } finally {
      server.stop(0);
    }
  }
}
