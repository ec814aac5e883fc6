package io.cairn.kafka;

import static io.cairn.kafka.SourceTopics.rows;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.cairn.formats.Messages;
import io.cairn.servers.KafkaServer;
import io.cairn.testing.FakeTaskContext.SplitState;
import io.cairn.testing.FakeTaskState;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Losses that need a restart of the broker, or that a source waits half a minute to believe. */
@Tag("full")
class KafkaSourceLossIT {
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

  @Test
  void aLogThatLostItsTailAndGrewAgainIsNoticedByItsLeaderEpoch() throws Exception {
    Path segment = directory.resolve("kafka-data/cut-0/00000000000000000000.log");
    topics.create("cut", rows("kept", 0, 5));
    long kept = Files.size(segment);
    topics.write("cut", 0, rows("lost", 5, 10));
    var input = kafka.source("cut", Messages.text());
    FakeTaskState saved;
    try (var running = SourceRun.of(input)) {
      saved = running.untilRead(10).checkpoint();
      server.kill();
      try (FileChannel file = FileChannel.open(segment, StandardOpenOption.WRITE)) {
        file.truncate(kept);
      }
      server.restart();
      topics.write("cut", 0, rows("new", 5, 20));

      running.fails("cut-0", "truncated");
      assertEquals(10, running.read.size());
    }
    try (var run = SourceRun.of(input, saved)) {
      run.fails("cut-0", "truncated at offset 5", "up to offset 10", "failOnDataLoss(false)");
    }
    try (var run = SourceRun.of(input.failOnDataLoss(false), saved)) {
      assertEquals(rows("new", 5, 20), run.untilRead(15).read);
    }
  }

  @Test
  void aTopicThatStaysAwayFailsTheTaskUnlessAPatternHasLostIt() throws Exception {
    topics.create("day-1", rows("first", 0, 1));
    topics.create("day-2", rows("second", 0, 1));
    topics.create("revoked", rows("row", 0, 1));
    try (var days = SourceRun.of(kafka.source(Pattern.compile("day-.*"), Messages.text()));
        var named = SourceRun.of(kafka.source("day-1", Messages.text()));
        var revoked = SourceRun.of(kafka.source("revoked", Messages.text()))) {
      days.untilRead(2);
      named.untilRead(1);
      revoked.untilRead(1);
      topics.delete("day-1");
      topics.hide("revoked");
      topics.allowDescribing("revoked");

      days.until(() -> days.splits.get("day-1-0") == SplitState.HOLDS);
      named.untilTrouble("lacks a topic that the job reads: [day-1]");
      topics.write("day-2", 0, rows("second", 1, 2));
      days.untilRead(3);

      named.fails("lacks a topic that the job reads: [day-1]");
      revoked.fails("does not let the job read [revoked]");
      days.until(() -> days.splits.get("day-1-0") == SplitState.IDLE);
      assertEquals("", days.trouble());
      assertFalse(topics.isListed("day-1"), "the consumer has created the topic again");
    }
  }
}
