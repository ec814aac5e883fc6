package io.cairn.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.apache.kafka.common.resource.ResourceType.TOPIC;
import static org.apache.kafka.common.resource.ResourceType.TRANSACTIONAL_ID;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.api.BadRecordPolicy;
import io.cairn.api.DeadLetter;
import io.cairn.api.Serializers;
import io.cairn.api.TaskContext;
import io.cairn.api.generator.GeneratorSource;
import io.cairn.api.outbox.LostMarkException;
import io.cairn.formats.Messages;
import io.cairn.local.LocalJob;
import io.cairn.servers.KafkaServer;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.acl.AclOperation;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the sink does when a real broker refuses messages, lacks topics or denies rights. */
@Tag("full")
class KafkaSinkIT {
  private static final Map<String, String> STRICT =
      Map.of("cleanup.policy", "compact", "max.message.bytes", "20000");

  /** One of each kind that {@link #spoiled} knows. */
  private static final List<String> BAD =
      List.of(
          "future",
          "keyless",
          "large" + "x".repeat(30_000),
          "huge" + "x".repeat(2 << 20),
          "past",
          "partition",
          "negative",
          "illegal",
          "throws");

  @TempDir static Path directory;
  private static SinkBroker broker;

  @BeforeAll
  static void start() throws Exception {
    broker = new SinkBroker(directory);
  }

  @AfterAll
  static void stop() throws Exception {
    broker.close();
  }

  /** A sink that makes a record's message bad in the way that the record's first word says. */
  static TopicOutput<String> spoiled(Kafka kafka, String topic) {
    long tomorrow = System.currentTimeMillis() + Duration.ofDays(1).toMillis();
    return kafka
        .sink(topic, Messages.text())
        .key(text -> text.substring(0, 1))
        .changing(
            (text, m) -> {
              String kind = text.split("[ x]", 2)[0];
              if (kind.equals("throws")) {
                throw new IllegalArgumentException("cannot write " + text);
              }
              return new Message(
                  Map.of("illegal", "a b", "elsewhere", "nowhere").getOrDefault(kind, topic),
                  Map.of("partition", 9, "negative", -2).getOrDefault(kind, Message.ANY),
                  0,
                  Map.of("future", tomorrow, "past", -5L).getOrDefault(kind, Message.NOW),
                  kind.equals("keyless") ? null : m.key(),
                  m.value(),
                  List.of());
            });
  }

  private static List<String> numbers(int count) {
    return IntStream.range(0, count).mapToObj(i -> "" + i).toList();
  }

  /** The good records, with the bad ones spread among them. */
  private static List<String> mixed(List<String> good, List<String> bad) {
    List<String> all = new ArrayList<>(good);
    for (int i = bad.size() - 1; i >= 0; i--) {
      all.add((i + 1) * good.size() / (bad.size() + 1), bad.get(i));
    }
    return all;
  }

  private static List<String> committed(String topic) throws Exception {
    return broker.topics().committed(topic);
  }

  private static String failureOf(TopicOutput<String> output, String... records) {
    return assertThrows(
            IllegalStateException.class, () -> DrivenSink.write(output, List.of(records)))
        .getMessage();
  }

  private static String preflightFailure(Supplier<?> code) {
    return assertThrows(Exception.class, () -> DrivenSink.preflight(code)).getMessage();
  }

  @Test
  void thePreflightCheckFindsAMissingTopicAMissingRightAndAWrongPassword() throws Exception {
    Kafka user = broker.loggedIn(KafkaServer.PASSWORD);
    var source = user.source("preflight", Messages.text());
    var sink = user.sink("preflight", Messages.text());
    assertHolds(
        "has no topic preflight",
        preflightFailure(broker.kafka().sink("preflight", Messages.text())));
    broker.grant(TOPIC, "preflight", AclOperation.DESCRIBE);
    assertHolds("lacks a topic that the job reads", preflightFailure(source));

    broker.make("preflight", Map.of());
    assertHolds("does not let the job read", preflightFailure(source));
    assertHolds("denies access to topic preflight", preflightFailure(sink));
    broker.grant(TOPIC, "preflight", AclOperation.READ);
    broker.grant(TOPIC, "preflight", AclOperation.WRITE);
    DrivenSink.preflight(source);
    DrivenSink.preflight(sink);
    assertEquals(0, broker.topics().size("preflight"));
    assertHolds(
        "refuses the job's login",
        preflightFailure(broker.loggedIn("wrong").source("preflight", Messages.text())));
  }

  private static void assertHolds(String fragment, String text) {
    assertTrue(text.contains(fragment), text);
  }

  @Test
  void exactlyTheRefusedRecordsBecomeDeadLettersAndTheOthersArriveInOrder() throws Exception {
    broker.make("kinds", STRICT);
    var output = spoiled(broker.kafka(), "kinds").onBadRecord(BadRecordPolicy.deadLetter());

    DrivenSink.write(output, mixed(numbers(3_000), BAD));

    assertEquals(numbers(3_000), committed("kinds"));
    List<Map<String, String>> letters = broker.letters("kinds-dead-letters");
    assertEquals(BAD.size(), letters.stream().map(l -> l.get("cairn.position")).distinct().count());
    assertEquals(BAD.size(), letters.size());
    for (int i = 0; i < BAD.size(); i++) {
      Map<String, String> letter = letters.get(i);
      boolean huge = BAD.get(i).startsWith("huge");
      assertEquals(huge, letter.containsKey("cairn.truncated"));
      assertTrue(BAD.get(i).startsWith(letter.get("value")), "letter " + i);
      assertEquals(huge, letter.get("value").length() < BAD.get(i).length());
    }
    assertHolds("InvalidTimestampException", letters.get(0).get("cairn.error"));
    assertEquals("f", letters.get(0).get("cairn.key"));
    assertEquals("9", letters.get(5).get("cairn.partition"));
    assertHolds("cannot write throws", letters.get(8).get("cairn.error"));
    assertEquals("-1", broker.setting("kinds-dead-letters", "retention.ms"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void refusedMessagesGoToTheJobsDeadLetterSinkUnlessTheSinkIsToFail(boolean exactlyOnce)
      throws Exception {
    String topic = "to-job-" + exactlyOnce;
    broker.make(topic, STRICT);
    broker.make(topic + "-letters", Map.of());
    var plain = spoiled(broker.kafka(), topic);
    var output = exactlyOnce ? plain : plain.atLeastOnce();
    var letters =
        Optional.of(
            new TaskContext.DeadLetterSink(
                "letters",
                broker.kafka().sink(topic + "-letters", Messages.json(DeadLetter.class))));

    try (DrivenSink sink = new DrivenSink(output, letters)) {
      sink.write(mixed(numbers(300), BAD));
    }

    List<String> arrived = committed(topic);
    assertEquals(Set.copyOf(numbers(300)), Set.copyOf(arrived));
    assertTrue(!exactlyOnce || arrived.equals(numbers(300)), "each message once and in order");
    List<String> written = committed(topic + "-letters");
    assertEquals(BAD.size(), written.size());
    written.forEach(letter -> assertHolds("\"REFUSED\"", letter));
    assertHolds("\"f\\tfuture\"", written.get(0));
    assertHolds("InvalidTimestampException", written.get(0));
    assertHolds("cannot write throws", written.get(8));
    assertFalse(broker.has(topic + "-dead-letters"));
    try (DrivenSink strict = new DrivenSink(output.onBadRecord(BadRecordPolicy.fail()), letters)) {
      assertThrows(IllegalStateException.class, () -> strict.write(List.of("keyless")));
    }
  }

  @Test
  void thousandsOfRefusedRecordsAreFoundInAFewTransactions() throws Exception {
    broker.make("many", Map.of("cleanup.policy", "compact"));
    List<String> bad = new ArrayList<>();
    IntStream.range(0, 1_000).forEach(i -> bad.addAll(List.of("future " + i, "keyless " + i)));
    var output = spoiled(broker.kafka(), "many").onBadRecord(BadRecordPolicy.skip());

    DrivenSink.write(output, mixed(numbers(20_000), bad));

    assertEquals(numbers(20_000), committed("many"));
    assertTrue(broker.topics().size("many") < 100_000, "aborted messages pile up");
    assertFalse(broker.has("many-dead-letters"));
  }

  @Test
  void aStuckSinkNamesTheRecordAndGoesOnWhenACommandChangesThePolicy() throws Exception {
    broker.make("stuck", Map.of());
    try (DrivenSink first = new DrivenSink(spoiled(broker.kafka(), "stuck"))) {
      String failure =
          assertThrows(
                  IllegalStateException.class,
                  () -> first.write(List.of("1", "future secret", "2")))
              .getMessage();
      assertHolds("record 2: its timestamp is outside", failure);
      assertHolds("cairn job bad-records 7 out", failure);
      assertFalse(failure.contains("secret"), failure);

      try (DrivenSink second = first.next(Optional.of(BadRecordPolicy.deadLetter()))) {
        second.write(List.of("3"));
        try (DrivenSink third = second.next(Optional.empty())) {
          third.write(List.of());
        }
      }
    }
    assertEquals(List.of("1", "2", "3"), committed("stuck"));
    assertEquals(List.of("future secret"), committed("stuck-dead-letters"));
  }

  @Test
  void aDeadLetterIsCutToWhatItsTopicTakes() throws Exception {
    broker.make("cut", STRICT);
    broker.make("narrow", Map.of("cleanup.policy", "compact", "max.message.bytes", "2000"));

    DrivenSink.write(
        spoiled(broker.kafka(), "cut").deadLettersTo("narrow"),
        List.of("1", BAD.get(2), "keyless", "2"));

    assertEquals(List.of("1", "2"), committed("cut"));
    List<Map<String, String>> letters = broker.letters("narrow");
    assertEquals(2, letters.size());
    assertEquals("30006", letters.get(0).get("cairn.truncated"));
    assertEquals("keyless", letters.get(1).get("value"));
  }

  @Test
  void anAtLeastOnceSinkFollowsThePolicyAndKeepsTheLastValueOfEachKey() throws Exception {
    broker.make("direct", STRICT);
    var output = spoiled(broker.kafka(), "direct").atLeastOnce();

    DrivenSink.write(output.deadLettersTo("direct-bad"), mixed(numbers(3_000), BAD));

    List<String> arrived = committed("direct");
    assertEquals(Set.copyOf(numbers(3_000)), Set.copyOf(arrived));
    assertEquals(lastByKey(numbers(3_000)), lastByKey(arrived));
    assertEquals(BAD.size(), broker.letters("direct-bad").size());
    assertHolds("record 2 of job 7", failureOf(output, "1", "keyless", "2"));
    var two = output.onBadRecord(BadRecordPolicy.skip().upTo(2));
    DrivenSink.write(two, List.of("future", "past", "1", "keyless", "throws"));
    assertHolds("more than 2 in a row", failureOf(two, "future", "past", "keyless"));
  }

  private static Map<Character, String> lastByKey(List<String> values) {
    Map<Character, String> last = new HashMap<>();
    values.forEach(value -> last.put(value.charAt(0), value));
    return last;
  }

  @Test
  void aMissingTopicIsABadRecordOnlyIfTheRecordHasChosenIt() throws Exception {
    broker.make("routed", Map.of());
    // The transaction times out while the producer waits for the topic.
    Kafka hasty =
        broker.kafka().property("max.block.ms", "3000").property("transaction.timeout.ms", "2000");
    BadRecordPolicy skip = BadRecordPolicy.skip();

    DrivenSink.write(
        spoiled(hasty, "routed").onBadRecord(skip), List.of("1", "elsewhere", "2", "elsewhere"));

    assertEquals(List.of("1", "2"), committed("routed"));
    assertHolds("has no topic absent", failureOf(spoiled(hasty, "absent").onBadRecord(skip), "1"));
  }

  @Test
  void eachMissingRightIsNamedAndTheDocumentedOnesAreEnough() throws Exception {
    broker.make("team-out", Map.of());
    broker.delete(Marks.TOPIC);
    broker.revokeAll();
    Kafka team = broker.loggedIn(KafkaServer.PASSWORD);
    var output =
        spoiled(team.property("transactional.id", "team-"), "team-out")
            .onBadRecord(BadRecordPolicy.skip());

    assertHolds("cairn-outbox-marks, which exactly-once output needs", failureOf(output));
    broker.grant(TOPIC, Marks.TOPIC, AclOperation.READ);
    broker.grant(TOPIC, Marks.TOPIC, AclOperation.WRITE);
    broker.grant(TRANSACTIONAL_ID, "team-", AclOperation.WRITE);
    assertHolds("transactionalIdPrefix", failureOf(spoiled(team, "team-out")));
    assertHolds("--create --topic cairn-outbox-marks", failureOf(output));
    broker.make(Marks.TOPIC, Map.of("cleanup.policy", "compact"));
    assertHolds("denies access to topic team-out", failureOf(output, "1"));
    broker.grant(TOPIC, "team-out", AclOperation.WRITE);
    assertHolds(
        "team-out-dead-letters and does not let",
        failureOf(output.onBadRecord(BadRecordPolicy.deadLetter()), "future"));
    LocalJob.run(
        (job, arguments) ->
            job.source(
                    "in", 2, () -> new GeneratorSource<>(i -> "" + i, 100, 0), Serializers.string())
                .sink("out", 2, output),
        Map.of());

    assertEquals(
        numbers(100).stream().sorted().toList(), committed("team-out").stream().sorted().toList());
  }

  @Test
  void aWrongPasswordFailsTheTaskAndIsNotShown() throws Exception {
    var output = spoiled(broker.loggedIn("not\nthe \"one\""), "any");

    String failure = failureOf(output);

    assertHolds("refuses the login", failure);
    assertFalse(failure.contains("one\""), failure);
  }

  @Test
  void aMarksTopicThatForgetsIsCompactedOrElseRefused() throws Exception {
    broker.delete(Marks.TOPIC);
    broker.make(Marks.TOPIC, Map.of());
    broker.revokeAll();
    broker.grant(TOPIC, Marks.TOPIC, AclOperation.READ);
    broker.grant(TOPIC, Marks.TOPIC, AclOperation.DESCRIBE_CONFIGS);
    broker.grant(TRANSACTIONAL_ID, "test.", AclOperation.WRITE);

    String failure = failureOf(spoiled(broker.loggedIn(KafkaServer.PASSWORD), "any"));
    DrivenSink.write(spoiled(broker.kafka(), "any"), List.of());

    assertHolds("--add-config cleanup.policy=compact", failure);
    Faults.until(
        "the change", () -> broker.setting(Marks.TOPIC, "cleanup.policy").equals("compact"));
  }

  @Test
  void deletedMarksFailTheSinkInsteadOfDoublingItsOutput() throws Exception {
    broker.make("once", Map.of());
    try (DrivenSink first = new DrivenSink(spoiled(broker.kafka(), "once"))) {
      first.write(List.of("1"));
      first.write(List.of("2"));
      assertEquals(List.of("1", "2"), committed("once"));
      broker.delete(Marks.TOPIC);

      try (DrivenSink second = first.next(Optional.empty())) {
        assertThrows(LostMarkException.class, () -> second.write(List.of()));
      }
    }
    assertEquals(List.of("1", "2"), committed("once"));
    assertEquals("compact", broker.setting(Marks.TOPIC, "cleanup.policy"));
  }

  @Test
  void aSinkWhoseMarksAreDeletedWhileItRunsSaysSo() throws Exception {
    broker.make("running", Map.of());
    try (DrivenSink sink = new DrivenSink(spoiled(broker.kafka(), "running"))) {
      sink.write(List.of("1"));
      assertEquals(List.of("1"), committed("running"));
      broker.delete(Marks.TOPIC);

      assertThrows(LostMarkException.class, () -> sink.write(List.of("2")));
    }
    assertEquals(List.of("1"), committed("running"));
  }

  @Test
  void onlyCommittedMarksCountThoughTheJobReadsWhatIsNotCommitted() throws Exception {
    Kafka careless = broker.kafka().property("isolation.level", "read_uncommitted");
    DrivenSink.write(spoiled(careless, "any"), List.of());
    broker.topics().write(Marks.mark("outbox", 1), true);
    broker.topics().write(Marks.mark("outbox", 2), false);
    broker.topics().write(Marks.mark("deleted", 1), true);
    broker.topics().write(new ProducerRecord<>(Marks.TOPIC, "deleted".getBytes(UTF_8), null), true);

    TopicStore store = new TopicStore(spoiled(careless, "any"), context -> {});

    assertTrue(store.has(Map.of("outbox", 1L)));
    assertFalse(store.has(Map.of("outbox", 2L)));
    assertFalse(store.has(Map.of("outbox", 1L, "unknown", 1L)));
    assertFalse(store.has(Map.of("deleted", 1L)));
  }

  @Test
  void readingMarksGivesUpOnAnOpenTransactionAndSaysSo() throws Exception {
    Kafka kafka = broker.kafka();
    DrivenSink.write(spoiled(kafka, "any"), List.of());
    Marks marks = new Marks(kafka, Duration.ofSeconds(3));
    try (Producer<byte[], byte[]> other = Producers.transactional(kafka, "other", 8);
        SinkAdmin admin = new SinkAdmin(kafka)) {
      other.initTransactions();
      other.beginTransaction();
      other.send(Marks.mark("other", 1)).get();

      IOException stalled = assertThrows(IOException.class, () -> marks.read(admin, Set.of("a")));

      other.abortTransaction();
      assertHolds("a transaction is open", stalled.getMessage());
      assertHolds("it belongs to other, and times out after 120 s", stalled.getMessage());
    }
  }

  @Test
  void readingMarksTakesAsLongAsItMakesProgress() throws Exception {
    DrivenSink.write(spoiled(broker.kafka(), "any"), List.of());
    try (Producer<byte[], byte[]> others = Producers.plain(broker.kafka())) {
      others.send(Marks.mark("first", 3)).get();
      for (int i = 0; i < 90_000; i++) {
        var unused = others.send(Marks.mark(i + "x".repeat(100), 1));
      }
      others.send(Marks.mark("last", 5)).get();
    }
    Kafka slow = broker.throttled("slow-reader", "consumer_byte_rate", 300_000);
    Duration patience = Duration.ofSeconds(15);
    long begun = System.nanoTime();

    try (SinkAdmin admin = new SinkAdmin(slow)) {
      assertEquals(
          Map.of("first", 3L, "last", 5L),
          new Marks(slow, patience).read(admin, Set.of("first", "last")));
    } finally {
      broker.delete(Marks.TOPIC);
    }
    assertTrue(System.nanoTime() - begun > patience.toNanos(), "the quota had no effect");
  }

  @Test
  void aQuotaTooSmallForOneBlockInOneTransactionOnlySlowsTheSink() throws Exception {
    broker.make("quota", Map.of());
    Kafka slow = broker.throttled("slow-writer", "producer_byte_rate", 9_000);
    List<String> records = Collections.nCopies(250, "1".repeat(1_000));

    List<IOException> outages = DrivenSink.write(spoiled(slow, "quota"), records);

    assertEquals(records, committed("quota"));
    assertTrue(outages.toString().contains("throttles the sink"), outages.toString());
  }
}
