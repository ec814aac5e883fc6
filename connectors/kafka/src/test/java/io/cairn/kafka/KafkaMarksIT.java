package io.cairn.kafka;

import static io.cairn.kafka.KafkaSinkIT.spoiled;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;
import org.apache.kafka.clients.producer.Producer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A sink that starts finds its mark on a real broker, and reads little to do so. */
@Tag("full")
class KafkaMarksIT {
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

  /** The whole topic would take this reader over an hour. */
  @Test
  @Timeout(120)
  void aStartReadsOnlyTheEndOfALongMarksTopic() throws Exception {
    DrivenSink.write(spoiled(broker.kafka(), "any"), List.of());
    try (Producer<byte[], byte[]> others = Producers.plain(broker.kafka())) {
      others.send(Marks.mark("old", 4)).get();
      for (int i = 0; i < 400_000; i++) {
        var unused = others.send(Marks.mark(i + "x".repeat(i < 390_000 ? 500 : 0), 1));
      }
      others.send(Marks.mark("old", 5)).get();
    }
    Kafka slow = broker.throttled("starting-reader", "consumer_byte_rate", 50_000);
    TopicStore store = new TopicStore(spoiled(slow, "any"), context -> {});
    try {
      store.begun("new");
      assertEquals(OptionalLong.of(5), store.takeOver("old"));
      assertEquals(OptionalLong.empty(), store.takeOver("new"));
    } finally {
      store.close();
      broker.delete(Marks.TOPIC);
    }
  }

  @Test
  void aNewOutboxThatASuccessorHasTakenOverFindsItsMark() throws Exception {
    DrivenSink.write(spoiled(broker.kafka(), "any"), List.of());
    TopicStore first = new TopicStore(spoiled(broker.kafka(), "any"), context -> {});
    TopicStore successor = new TopicStore(spoiled(broker.kafka(), "any"), context -> {});
    try {
      first.begun("succeeded");
      assertEquals(OptionalLong.empty(), successor.takeOver("succeeded"));
      successor.write("succeeded", 7, List.of());
      assertEquals(OptionalLong.of(7), first.takeOver("succeeded"));
    } finally {
      first.close();
      successor.close();
    }
  }
}
