package io.cairn.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.formats.Messages;
import io.cairn.servers.KafkaServer;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import org.apache.kafka.clients.admin.TransactionState;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * What the sink does when a real broker has completed a transaction, but partitions lack its
 * marker. Kafka gets there through a race. These tests cut the markers off the partitions' files
 * while the broker is down, which leaves the same state.
 */
@Tag("full")
class HangingTransactionsIT {
  /** A record batch begins with its offset and its length, which excludes these two fields. */
  private static final int LENGTH_AT = 8;

  private static final int PREFIX_BYTES = 12;

  /** The position of a record batch's attributes, and the attribute that markers have. */
  private static final int ATTRIBUTES_AT = 21;

  private static final int CONTROL_BATCH = 0x20;

  @TempDir static Path directory;
  private static SinkBroker broker;

  private final List<TopicStore> stores = new ArrayList<>();

  @BeforeAll
  static void start() throws Exception {
    broker = new SinkBroker(directory);
  }

  @AfterEach
  void closeStores() {
    stores.forEach(TopicStore::close);
  }

  @AfterAll
  static void stop() throws Exception {
    broker.close();
  }

  @Test
  void commitsWhatKafkaHasCommittedInEveryTopicAndNamesThePermissionsForThat() throws Exception {
    broker.make("paid", Map.of());
    broker.make("paid-elsewhere", Map.of());
    broker.grant(ResourceType.TOPIC, "paid", AclOperation.WRITE);
    broker.grant(ResourceType.TOPIC, Marks.TOPIC, AclOperation.ALL);
    broker.grant(ResourceType.TRANSACTIONAL_ID, "payer", AclOperation.WRITE);
    TopicStore store = store(broker.loggedIn(KafkaServer.PASSWORD), "paid");
    assertEquals(OptionalLong.empty(), store.takeOver("payer"));
    store.write("payer", 1, List.of(message("paid", "a"), message("paid-elsewhere", "b")));
    loseMarkers("payer", TransactionState.COMPLETE_COMMIT, "paid-elsewhere", Marks.TOPIC);

    assertWaits(store, "has committed a transaction of payer, but has lost a marker");
    assertWaits(store, "grant Read on topic paid");
    broker.grant(ResourceType.TOPIC, "paid", AclOperation.READ);
    assertWaits(store, "grant Alter on the cluster");
    broker.grant(ResourceType.CLUSTER, "kafka-cluster", AclOperation.ALTER);

    assertEquals(OptionalLong.of(1), store.takeOver("payer"));
    assertEquals(List.of("a"), committed("paid"));
    assertEquals(List.of("b"), committed("paid-elsewhere"));
  }

  @Test
  void doesNotCommitTheMessagesOfATimedOutTransactionWithTheNextOne() throws Exception {
    broker.make("retried", Map.of());
    Kafka hasty = broker.kafka().property("transaction.timeout.ms", "3000");
    Producer<byte[], byte[]> crashed = Producers.transactional(hasty, "retrier", 1);
    try {
      crashed.initTransactions();
      crashed.beginTransaction();
      crashed.send(Producers.record(message("retried", "once"))).get();
    } finally {
      Producers.close(crashed);
    }
    loseMarkers("retrier", TransactionState.COMPLETE_ABORT, "retried");

    TopicStore store = store(broker.kafka(), "retried");
    assertEquals(OptionalLong.empty(), store.takeOver("retrier"));
    store.write("retrier", 1, List.of(message("retried", "once")));

    awaitState("retrier", TransactionState.COMPLETE_COMMIT);
    assertEquals(List.of("once"), committed("retried"));
  }

  @Test
  void readsMarksBehindTheHangingTransactionOfASinkThatHasStopped() throws Exception {
    broker.make("left", Map.of());
    TopicStore store = store(broker.kafka(), "left");
    assertEquals(OptionalLong.empty(), store.takeOver("stopped"));
    store.write("stopped", 4, List.of(message("left", "last")));
    store.close();
    loseMarkers("stopped", TransactionState.COMPLETE_COMMIT, "left", Marks.TOPIC);
    broker.topics().write(Marks.mark("running", 9), true);

    try (SinkAdmin admin = new SinkAdmin(broker.kafka())) {
      assertEquals(
          Map.of("stopped", 4L, "running", 9L),
          new Marks(broker.kafka(), Duration.ofSeconds(5))
              .read(admin, Set.of("stopped", "running")));
    }
    assertEquals(List.of("last"), committed("left"));
  }

  private TopicStore store(Kafka kafka, String topic) {
    TopicStore store = new TopicStore(kafka.sink(topic, Messages.text()), context -> {});
    stores.add(store);
    return store;
  }

  private static Message message(String topic, String value) {
    return Message.to(topic, null, value.getBytes(UTF_8));
  }

  private static void assertWaits(TopicStore store, String reason) {
    String said = assertThrows(IOException.class, () -> store.takeOver("payer")).getMessage();
    assertTrue(said.contains(reason), said);
  }

  private static List<String> committed(String topic) throws Exception {
    assertEquals(0, unstableOffsets(topic), "a transaction is open in " + topic);
    return broker.topics().committed(topic);
  }

  /** Returns how many offsets at the end of a topic are hidden by an open transaction. */
  private static long unstableOffsets(String topic) throws Exception {
    TopicPartition only = new TopicPartition(topic, 0);
    try (SinkAdmin admin = new SinkAdmin(broker.kafka())) {
      return admin.end(only, IsolationLevel.READ_UNCOMMITTED)
          - admin.end(only, IsolationLevel.READ_COMMITTED);
    }
  }

  private static void awaitState(String id, TransactionState state) throws Exception {
    Faults.until(
        "the end of a transaction",
        () ->
            broker.admin().describeTransactions(List.of(id)).description(id).get().state()
                == state);
  }

  /** Waits until a transaction is complete, and then removes its markers from some topics. */
  private static void loseMarkers(String id, TransactionState outcome, String... topics)
      throws Exception {
    awaitState(id, outcome);
    broker.server().kill();
    for (String topic : topics) {
      cutLastMarker(broker.server().firstSegment(topic, 0));
    }
    broker.server().restart();
    awaitState(id, outcome);
    for (String topic : topics) {
      assertTrue(unstableOffsets(topic) > 0, "no transaction hangs in " + topic);
    }
  }

  private static void cutLastMarker(Path segment) throws IOException {
    ByteBuffer batches = ByteBuffer.wrap(Files.readAllBytes(segment));
    int last = 0;
    for (int at = 0; at < batches.limit(); at += PREFIX_BYTES + batches.getInt(at + LENGTH_AT)) {
      last = at;
    }
    assertEquals(CONTROL_BATCH, batches.getShort(last + ATTRIBUTES_AT) & CONTROL_BATCH);
    try (FileChannel file = FileChannel.open(segment, StandardOpenOption.WRITE)) {
      file.truncate(last);
    }
  }
}
