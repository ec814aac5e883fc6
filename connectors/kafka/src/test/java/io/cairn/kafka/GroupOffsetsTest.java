package io.cairn.kafka;

import static java.util.stream.Collectors.toSet;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.consumer.OffsetCommitCallback;
import org.apache.kafka.clients.consumer.RetriableCommitFailedException;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

/** Which offsets are sent to a consumer group. {@code KafkaIT} commits them to a broker. */
class GroupOffsetsTest {
  private final List<Set<Integer>> sentPartitions = new ArrayList<>();
  private long nanos;
  private boolean isDown;

  private final Consumer<byte[], byte[]> consumer =
      new MockConsumer<>("earliest") {
        @Override
        public synchronized void commitAsync(
            Map<TopicPartition, OffsetAndMetadata> offsets, OffsetCommitCallback callback) {
          sentPartitions.add(
              offsets.keySet().stream().map(TopicPartition::partition).collect(toSet()));
          callback.onComplete(offsets, isDown ? new RetriableCommitFailedException("down") : null);
        }
      };

  private final GroupOffsets group = new GroupOffsets("billing", consumer, () -> nanos);

  private void checkpoint(long first, long second) {
    group.offer(
        Map.of(
            new TopicPartition("orders", 0), new OffsetAndMetadata(first),
            new TopicPartition("orders", 1), new OffsetAndMetadata(second)));
    group.commit();
  }

  @Test
  void unchangedOffsetsAreSentOnlyToRefreshTheGroup() {
    checkpoint(5, 5);
    checkpoint(5, 5);
    checkpoint(5, 6);
    nanos += GroupOffsets.REFRESH.toNanos();
    checkpoint(5, 6);
    checkpoint(5, 6);
    assertEquals(List.of(Set.of(0, 1), Set.of(1), Set.of(0, 1)), sentPartitions);
  }

  @Test
  void theNextCheckpointMakesUpForAFailedCommit() {
    checkpoint(5, 5);
    isDown = true;
    checkpoint(6, 5);
    isDown = false;
    checkpoint(6, 5);
    checkpoint(6, 5);
    assertEquals(List.of(Set.of(0, 1), Set.of(0), Set.of(0)), sentPartitions);
  }
}
