package io.cairn.kafka;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.cairn.api.Serializers;
import io.cairn.testing.FakeTaskContext;
import io.cairn.testing.FakeTaskState;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

class StoredPositionsTest {
  private static final TopicPartition PARTITION = new TopicPartition("orders", 2);
  private static final PartitionIdentity IDENTITY =
      new PartitionIdentity("orders", 2, 300, "b2JhcmVmb290X3RvcGljXw", 5);

  /** Checkpoints hold these bytes, so they must stay readable. */
  private static final String GOLDEN =
      "05066f726465727300000002000000000000012c"
          + "1662324a68636d566d623239305833527663476c6a587700000005";

  private static List<ReadPosition> restore(PartitionOffset offset) {
    FakeTaskContext context =
        new FakeTaskContext()
            .restoring(
                FakeTaskState.NONE
                    .with(
                        "kafka-offsets",
                        Serializers.records(PartitionOffset.class),
                        List.of(offset))
                    .with("kafka-topic-ids", StoredPositions.IDENTITY, List.of(IDENTITY)));
    return new StoredPositions(context).restore(context).positions();
  }

  @Test
  void anIdentityHasItsGoldenBytes() throws Exception {
    ByteArrayOutputStream written = new ByteArrayOutputStream();
    StoredPositions.IDENTITY.write(IDENTITY, new DataOutputStream(written));
    assertEquals(GOLDEN, HexFormat.of().formatHex(written.toByteArray()));

    var golden = new DataInputStream(new ByteArrayInputStream(HexFormat.of().parseHex(GOLDEN)));
    assertEquals(IDENTITY, StoredPositions.IDENTITY.read(golden));
  }

  @Test
  void anIdentityAppliesOnlyToTheOffsetThatItWasStoredWith() {
    assertEquals(
        List.of(new ReadPosition(PARTITION, IDENTITY.topicId(), 300, Optional.of(5), 900)),
        restore(PartitionOffset.of(PARTITION, 300, 900)));
    assertEquals(
        List.of(new ReadPosition(PARTITION, "", 400, Optional.empty(), 900)),
        restore(PartitionOffset.of(PARTITION, 400, 900)));
  }

  @Test
  void anOldOffsetPastTheEndOfTheInputIsTakenBack() {
    assertEquals(100, restore(PartitionOffset.of(PARTITION, 150, 100)).get(0).offset());
  }
}
