package io.cairn.kafka;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.api.BadRecordPolicy;
import io.cairn.formats.Messages;
import io.cairn.servers.KafkaServer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.FeatureUpdate;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.TransactionListing;
import org.apache.kafka.clients.admin.UpdateFeaturesOptions;
import org.apache.kafka.common.errors.ProducerFencedException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The sink against clusters that each test needs for itself. */
@Tag("full")
class KafkaSinkClusterIT {
  private static final String TRANSACTIONS = "transaction.version";

  @TempDir Path directory;

  @Test
  @SuppressWarnings("try") // the brokers only have to run
  void theMarksAreAsSafeAsTheOutput() throws Exception {
    try (SinkBroker broker = new SinkBroker(directory);
        KafkaServer second = add(broker, 2);
        KafkaServer third = add(broker, 3)) {
      broker.make(new NewTopic("out", 1, (short) 3).configs(Map.of("min.insync.replicas", "3")));

      DrivenSink.write(broker.kafka().sink("out", Messages.text()), List.of("a"));

      var marks = broker.admin().describeTopics(List.of(Marks.TOPIC)).allTopicNames().get();
      assertEquals(3, marks.get(Marks.TOPIC).partitions().get(0).replicas().size());
      assertEquals("3", broker.setting(Marks.TOPIC, "min.insync.replicas"));
      assertEquals("compact", broker.setting(Marks.TOPIC, "cleanup.policy"));
    }
  }

  private KafkaServer add(SinkBroker broker, int node) throws Exception {
    return broker.server().addBroker(Files.createDirectory(directory.resolve("" + node)), node);
  }

  @Test
  void withTheTransactionsOfKafka3AFencedSinkGoesOnAndFindsBadRecords() throws Exception {
    try (SinkBroker broker = new SinkBroker(directory)) {
      var old = new FeatureUpdate((short) 0, FeatureUpdate.UpgradeType.SAFE_DOWNGRADE);
      var admin = broker.admin();
      admin.updateFeatures(Map.of(TRANSACTIONS, old), new UpdateFeaturesOptions()).all().get();
      broker.make("out", Map.of("cleanup.policy", "compact", "max.message.bytes", "2000"));
      var output = KafkaSinkIT.spoiled(broker.kafka(), "out").onBadRecord(BadRecordPolicy.skip());
      try (DrivenSink sink = new DrivenSink(output)) {
        sink.write(List.of("1"));
        var ids =
            admin.listTransactions().all().get().stream().map(TransactionListing::transactionalId);
        admin.fenceProducers(ids.toList()).all().get();

        sink.write(List.of("2"));
        sink.write(List.of("3", "future", "4", "x".repeat(3_000), "keyless", "5"));

        assertTrue(
            sink.outages().stream()
                .flatMap(outage -> SinkErrors.causes(outage).stream())
                .anyMatch(ProducerFencedException.class::isInstance),
            sink.outages().toString());
      }
      assertEquals(List.of("1", "2", "3", "4", "5"), broker.topics().committed("out"));
    }
  }
}
