package io.cairn.kafka;

import static io.cairn.kafka.SourceTopics.rows;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.api.JobArguments;
import io.cairn.formats.Messages;
import io.cairn.servers.KafkaServer;
import io.cairn.testing.FakeTaskContext.SplitState;
import io.cairn.testing.FakeTaskState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a source does when its topics, its offsets or its rights change, against a real broker. */
@Tag("slow")
class KafkaSourceIT {
  @TempDir static Path directory;
  private static KafkaServer server;
  private static Kafka kafka;
  private static SourceTopics topics;

  @BeforeAll
  static void start() throws Exception {
    server = KafkaServer.start(directory, SourceTopics.WITH_ACLS);
    kafka = Kafka.at(server.address());
    topics = new SourceTopics(server);
  }

  @AfterAll
  static void stop() throws Exception {
    topics.topics().close();
    server.close();
  }

  private static TopicInput<String> source(String topic) {
    return kafka.source(topic, Messages.text());
  }

  private static FakeTaskState checkpointAfter(TopicInput<String> input, int count)
      throws Exception {
    try (var run = SourceRun.of(input)) {
      return run.untilRead(count).checkpoint();
    }
  }

  @Test
  void aTopicThatWasCreatedAgainIsRefusedAndBothWaysOutWork() throws Exception {
    topics.create("recreated", rows("old", 0, 10));
    var saved = checkpointAfter(source("recreated"), 10);
    topics.delete("recreated");
    topics.create("recreated", rows("new", 0, 15));

    try (var run = SourceRun.of(source("recreated"), saved)) {
      run.fails("topic recreated", "created again", "failOnDataLoss(false)", "in/kafka-topic-ids");
      assertEquals(List.of(), run.read);
    }
    try (var run = SourceRun.of(source("recreated").failOnDataLoss(false), saved)) {
      assertEquals(rows("new", 0, 15), run.untilRead(15).read);
      assertEquals(1, run.counters.get("kafka_data_losses"));
    }
    var offsetsAlone = saved.withOnly("kafka-offsets");
    try (var run = SourceRun.of(source("recreated"), offsetsAlone)) {
      assertEquals(rows("new", 10, 15), run.untilRead(5).read);
    }
  }

  @Test
  void nothingIsEmittedOfATopicThatIsCreatedAgainWhileItIsRead() throws Exception {
    topics.create("swapped", rows("old", 0, 1));
    try (var run = SourceRun.of(source("swapped"))) {
      run.untilRead(1);
      topics.delete("swapped");
      topics.create("swapped", rows("new", 0, 15));

      run.fails("topic swapped", "created again");
      assertEquals(rows("old", 0, 1), run.read);
    }
  }

  @Test
  void identitiesAreStoredFromLevel7OnAndLearntForOlderPositions() throws Exception {
    topics.create("level", rows("row", 0, 3));
    FakeTaskState old;
    try (var run = new SourceRun<>(source("level"), FakeTaskState.NONE).atLevel(6).open()) {
      old = run.untilRead(3).checkpoint();
    }
    assertEquals(Set.of("kafka-offsets"), old.lists().keySet());

    topics.write("level", 0, rows("row", 3, 4));
    var described = topics.admin().describeTopics(List.of("level")).allTopicNames().get();
    String id = described.get("level").topicId().toString();
    try (var run = SourceRun.of(source("level"), old)) {
      assertEquals(rows("row", 3, 4), run.untilRead(1).read);
      assertEquals(
          List.of(new PartitionIdentity("level", 0, 4, id, 0)),
          run.checkpoint().list("kafka-topic-ids", StoredPositions.IDENTITY));
    }
  }

  @Test
  void messagesThatRetentionHasDeletedAreNeverSkippedSilently() throws Exception {
    topics.create("aged", rows("row", 0, 5));
    var saved = checkpointAfter(source("aged"), 5);
    topics.write("aged", 0, rows("row", 5, 10));
    topics.deleteBefore("aged", 0, 8);
    var group = Map.of(new TopicPartition("aged", 0), new OffsetAndMetadata(2));
    topics.admin().alterConsumerGroupOffsets("aged", group).all().get();

    try (var run = SourceRun.of(source("aged"), saved)) {
      run.fails("offsets 5 to 7 of aged-0 are gone", "failOnDataLoss(false)");
    }
    try (var run = SourceRun.of(source("aged").group("aged").from(Start.group()))) {
      run.fails("offsets 2 to 7 of aged-0 are gone");
    }
    var resetting = kafka.property("auto.offset.reset", "earliest").source("aged", Messages.text());
    for (var input : List.of(source("aged").failOnDataLoss(false), resetting)) {
      try (var run = SourceRun.of(input, saved)) {
        assertEquals(rows("row", 8, 10), run.untilRead(2).read);
        assertEquals(1, run.counters.get("kafka_data_losses"));
      }
    }
  }

  @Test
  void aPartitionThatWasAddedAndHasAgedDuringAStopIsALoss() throws Exception {
    topics.create("grown", rows("row", 0, 1));
    var saved = checkpointAfter(source("grown"), 1);
    topics.admin().createPartitions(Map.of("grown", NewPartitions.increaseTo(2))).all().get();
    topics.write("grown", 1, rows("row", 0, 5));
    topics.deleteBefore("grown", 1, 3);

    try (var run = SourceRun.of(source("grown"), saved)) {
      run.fails("offsets 0 to 2 of grown-1 are gone");
    }
  }

  @Test
  void aTopicThatIsHiddenAtARestoreKeepsItsOffsetsAndHoldsTheWatermark() throws Exception {
    topics.create("shop-eu", rows("row", 0, 5));
    var shops = kafka.source(Pattern.compile("shop-.*"), Messages.text());
    var saved = checkpointAfter(shops, 5);
    topics.write("shop-eu", 0, rows("row", 5, 6));
    topics.hide("shop-eu");

    try (var run = SourceRun.of(shops, saved)) {
      run.untilTrouble("does not let the job read [shop-eu]");
      assertEquals(Map.of("shop-eu-0", SplitState.HOLDS), run.splits);
      assertEquals(saved, run.checkpoint());
    }
    topics.show("shop-eu");
    try (var run = SourceRun.of(shops, saved)) {
      assertEquals(rows("row", 5, 6), run.untilRead(1).read);
    }
  }

  @Test
  void aTopicThatIsHiddenForAMomentWhileItIsReadGoesOn() throws Exception {
    topics.create("moment", rows("row", 0, 5));
    try (var run = SourceRun.of(source("moment"))) {
      run.untilRead(5);
      topics.hide("moment");
      run.untilTrouble("does not let the job read [moment]");
      topics.show("moment");
      topics.write("moment", 0, rows("row", 5, 7));

      assertEquals(rows("row", 0, 7), run.untilRead(7).read);
      run.until(() -> run.trouble().isEmpty());
    }
  }

  @Test
  void aNewJobWithoutRightsFailsWithTheCure() throws Exception {
    topics.create("private", rows("row", 0, 1));
    topics.hide("private");
    Exception hidden = assertThrows(IOException.class, () -> SourceRun.of(source("private")));
    assertTrue(hidden.getMessage().contains("[private]: grant its user Read"), "" + hidden);

    topics.allowDescribing("private");
    try (var run = SourceRun.of(source("private"))) {
      run.fails(kafka.toString(), "[private]: grant its user Read");
    }
  }

  @Test
  void aWrongPasswordFailsWithTheCure() throws Exception {
    Path file = Files.writeString(directory.resolve("password"), "hunter2");
    Kafka secured =
        Kafka.at(server.securedAddress())
            .property("ssl.truststore.location", server.keys().toString())
            .property("ssl.truststore.password", KafkaServer.PASSWORD)
            .login("cairn", JobArguments.of(Map.of("key", "file:" + file)).secret("key"));

    Exception e =
        assertThrows(IOException.class, () -> SourceRun.of(secured.source("a", Messages.text())));
    assertTrue(e.getMessage().contains(secured + " refuses the job's login"), "" + e);
    assertFalse(e.getMessage().contains("hunter2"), "" + e);
  }

  @Test
  void anInputThatEndsLeavesWhatCameLaterToTheNextRun() throws Exception {
    topics.create("nightly", rows("row", 0, 5));
    // The broker holds the first fetch back, so that it brings the later messages too.
    var nightly =
        kafka
            .property("fetch.min.bytes", "500")
            .property("fetch.max.wait.ms", "2000")
            .source("nightly", Messages.text())
            .group("nightly");
    FakeTaskState saved;
    try (var run = SourceRun.of(nightly.untilNow())) {
      topics.write("nightly", 0, rows("row", 5, 100));
      saved = run.untilEnd().checkpoint();
      assertEquals(rows("row", 0, 5), run.read);
      Faults.until("the commit", () -> topics.topics().readBy("nightly") >= 0);
    }
    assertEquals(5, topics.topics().readBy("nightly"));

    try (var run = SourceRun.of(nightly, saved)) {
      assertEquals(rows("row", 5, 100), run.untilRead(95).read);
    }
  }

  @Test
  void anOpenTransactionKeepsAPartitionFromBeingIdle() throws Exception {
    topics.create("open", List.of());
    topics.create("other", List.of());
    var settings =
        Map.<String, Object>of("bootstrap.servers", server.address(), "transactional.id", "open");
    try (var producer =
        new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
      producer.initTransactions();
      producer.beginTransaction();
      producer.send(new ProducerRecord<>("open", "paid")).get();
      try (var run = SourceRun.of(kafka.source(List.of("open", "other"), Messages.text()))) {
        run.until(() -> run.splits.get("other-0") == SplitState.IDLE);
        topics.write("other", 0, List.of("later"));
        run.untilRead(1).until(() -> run.splits.get("other-0") == SplitState.IDLE);
        assertEquals(SplitState.HOLDS, run.splits.get("open-0"));
        assertEquals(0, run.left());

        producer.commitTransaction();
        run.untilRead(2).until(() -> run.splits.get("open-0") == SplitState.IDLE);
      }
    }
  }

  @Test
  void aPartitionWithMessagesThatTheTaskHasNotTakenIsNotIdle() throws Exception {
    topics.create("behind", List.of());
    try (var run = SourceRun.of(source("behind"))) {
      run.until(() -> run.splits.get("behind-0") == SplitState.IDLE);
      topics.write("behind", 0, rows("row", 0, 1_000));
      Faults.until("the lag", () -> run.left() == 1_000);

      assertEquals(SplitState.HOLDS, run.untilRead(1).splits.get("behind-0"));
      run.until(() -> run.splits.get("behind-0") == SplitState.IDLE);
      assertEquals(1_000, run.read.size());
    }
  }

  @Test
  void aBrokerThatDoesNotAnswerIsNamedAndProvesNothing() throws Exception {
    topics.create("frozen", rows("row", 0, 1));
    try (var run = SourceRun.of(source("frozen"))) {
      var saved = run.until(() -> run.splits.get("frozen-0") == SplitState.IDLE).checkpoint();
      server.freeze();
      try (var restarted = SourceRun.of(source("frozen"), saved)) {
        run.untilTrouble(kafka + " has not answered about frozen-0");
        assertEquals(Map.of("frozen-0", SplitState.HOLDS), run.splits);
        restarted.untilTrouble(kafka + " has not answered");
        assertEquals(Map.of("frozen-0", SplitState.HOLDS), restarted.splits);
        assertEquals(saved, restarted.checkpoint());
      } finally {
        server.thaw();
      }
      run.until(() -> run.splits.get("frozen-0") == SplitState.IDLE && run.trouble().isEmpty());
    }
  }
}
