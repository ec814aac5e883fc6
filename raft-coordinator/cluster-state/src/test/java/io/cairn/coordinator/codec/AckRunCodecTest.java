package io.cairn.coordinator.codec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.cairn.coordinator.protocol.snapshot.Ack;
import io.cairn.coordinator.protocol.snapshot.SegmentPath;
import io.cairn.coordinator.protocol.snapshot.SnapshotHandle;
import io.cairn.coordinator.protocol.snapshot.SnapshotStats;
import io.cairn.coordinator.protocol.value.InlineBytes;
import io.cairn.coordinator.state.Samples;
import io.cairn.coordinator.state.event.Batch;
import io.cairn.coordinator.state.event.CheckpointEvent;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.graph.JobGraph;
import io.cairn.coordinator.state.value.TaskPhase;
import io.cairn.protocol.v1.AckRun;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AckRunCodecTest {
  @ParameterizedTest(name = "seed {0}")
  @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10})
  void aBatchWithRunsOfAcksIsReadAsItWasWritten(long seed) {
    Random random = new Random(seed);
    List<Event> events = new ArrayList<>();
    for (int i = 0; i < 200; i++) {
      events.add(event(random, i));
    }
    events.add(100, run(events.subList(0, 40)));
    Batch batch = new Batch(5, 6, events);
    assertEquals(batch, LogCodec.decode(LogCodec.encode(batch)));
  }

  private static Event event(Random random, int i) {
    long checkpoint = 1L + i / 50;
    if (random.nextInt(10) == 0) {
      return Samples.status(1, 1, i, TaskPhase.LOCAL, checkpoint);
    }
    if (random.nextInt(10) == 0) {
      byte[] bytes = new byte[random.nextInt(20)];
      random.nextBytes(bytes);
      CheckpointEvent.CheckpointComplete ack =
          (CheckpointEvent.CheckpointComplete) Samples.inlineAck(1, 1, i, checkpoint);
      return new CheckpointEvent.CheckpointComplete(
          ack.job(),
          ack.attempt(),
          ack.task(),
          ack.checkpoint(),
          SnapshotHandle.inline(bytes, bytes.length),
          ack.stats());
    }
    List<SegmentPath> paths = new ArrayList<>();
    for (int n = 1 + random.nextInt(3); n > 0; n--) {
      paths.add(Samples.segment(checkpoint, 1, "a" + n + "-" + random.nextInt(3)));
    }
    return Samples.ack(1, 1, i, checkpoint, paths);
  }

  @Test
  void manyAcksOfOneSegmentTakeFewBytesEach() {
    List<Event> acks = new ArrayList<>();
    for (int task = 0; task < 100; task++) {
      acks.add(Samples.ack(1, 1, task, 7, List.of(Samples.segment(7, 1, "a1-0"))));
    }
    int bytes = LogCodec.encode(new Batch(0, 0, List.of(run(acks)))).length;
    assertTrue(bytes < 100 * 30, bytes + " bytes");
  }

  @Test
  void columnsThatDifferInLengthAreRefused() {
    AckRun bad = AckRun.newBuilder().setJobId(1).addTasks(1).addTasks(2).addSegments(0).build();
    assertThrows(IllegalArgumentException.class, () -> decode(bad));
  }

  @Test
  void aPathThatIsNotThereIsRefused() {
    AckRun good = parsed(List.of(Samples.ack(1, 1, 0, 7, List.of(Samples.segment(7, 1, "a1-0")))));
    assertEquals(1, decode(good).size());
    for (AckRun bad :
        List.of(
            good.toBuilder().setSegments(0, 3).build(),
            good.toBuilder().setSegments(0, -1).build(),
            good.toBuilder().setList(0, 1).build(),
            good.toBuilder().setList(0, -1).build(),
            good.toBuilder().setLists(0, 9).build(),
            good.toBuilder().setLists(0, -1).build(),
            good.toBuilder().setLists(0, Integer.MAX_VALUE).build(),
            good.toBuilder().setLists(1, -2).build())) {
      assertThrows(IllegalArgumentException.class, () -> decode(bad));
    }
  }

  @ParameterizedTest(name = "seed {0}")
  @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10})
  void theBytesAreThoseOfProtobuf(long seed) throws Exception {
    Random random = new Random(seed);
    List<Event> acks = new ArrayList<>();
    while (acks.size() < 50) {
      if (event(random, acks.size()) instanceof CheckpointEvent.CheckpointComplete ack) {
        acks.add(ack);
      }
    }
    ByteString bytes = ByteString.copyFrom(AckRunCodec.encode(run(acks)));
    AckRun message = AckRun.parseFrom(bytes);
    assertEquals(bytes, message.toByteString());
    assertEquals(50, message.getTasksCount());
    assertEquals(run(acks).acks(), decode(message));
  }

  @Test
  void numbersOfAnySizeAreReadAsTheyWereWritten() throws Exception {
    CheckpointEvent.CheckpointComplete ack =
        (CheckpointEvent.CheckpointComplete) Samples.inlineAck(1, 1, 0, 7);
    List<Event> acks = new ArrayList<>();
    for (int shift = 0; shift < 63; shift++) {
      long big = 1L << shift;
      SnapshotHandle handle =
          new SnapshotHandle(
              Optional.empty(),
              big,
              (int) (big & Integer.MAX_VALUE),
              (int) -big,
              List.of(),
              big,
              InlineBytes.EMPTY);
      acks.add(
          new CheckpointEvent.CheckpointComplete(
              ack.job(),
              ack.attempt(),
              (int) -big,
              ack.checkpoint(),
              handle,
              SnapshotStats.of(big, 0, big, Long.MAX_VALUE, big, big)));
    }
    AckRun message = parsed(acks);
    assertEquals(run(acks).acks(), decode(message));
  }

  @Test
  void ofARunThatIsCutShortNothingIsTaken() {
    ByteString whole =
        ByteString.copyFrom(
            AckRunCodec.encode(
                run(
                    List.of(
                        Samples.ack(1, 1, 0, 7, List.of(Samples.segment(7, 1, "a1-0"))),
                        Samples.ack(1, 1, 1, 7, List.of(Samples.segment(7, 1, "a1-1")))))));
    int refused = 0;
    for (int length = 0; length < whole.size(); length++) {
      try {
        CheckpointEvent.AckRun read = AckRunCodec.decode(whole.substring(0, length).toByteArray());
        assertEquals(List.of(), read.acks(), "of " + length + " bytes");
      } catch (IllegalArgumentException expected) {
        refused++;
      }
    }
    assertTrue(refused > whole.size() / 2, refused + " of " + whole.size());
  }

  @Test
  void aLengthBeyondTheMessageIsNotBelieved() {
    byte[] huge = {(byte) (AckRun.TASKS_FIELD_NUMBER << 3 | 2), -1, -1, -1, -1, 7};
    byte[] negative = {(byte) (AckRun.TASKS_FIELD_NUMBER << 3 | 2), -1, -1, -1, -1, 15};
    byte[] twice = {
      (byte) (AckRun.TASKS_FIELD_NUMBER << 3 | 2), 1, 5,
      (byte) (AckRun.TASKS_FIELD_NUMBER << 3 | 2), 1, 6
    };
    for (byte[] bad : List.of(huge, negative, twice)) {
      assertThrows(IllegalArgumentException.class, () -> AckRunCodec.decode(bad));
    }
  }

  @Test
  void aBatchHoldsNoMoreAcksThanAnOlderReplicaReads() {
    Event ack = Samples.inlineAck(1, 1, 0, 7);
    Event half = run(Collections.nCopies(Batch.MAX_EVENTS / 2, ack));
    assertEquals(2, new Batch(0, 0, List.of(half, half)).events().size());
    assertThrows(IllegalArgumentException.class, () -> new Batch(0, 0, List.of(half, half, ack)));
  }

  @Test
  void moreAcksThanAJobHasTasksAreRefused() {
    AckRun many =
        parsed(Collections.nCopies(JobGraph.MAX_TASKS + 1, Samples.inlineAck(1, 1, 0, 7)));
    assertThrows(IllegalArgumentException.class, () -> decode(many));
  }

  private static AckRun parsed(List<Event> acks) {
    try {
      return AckRun.parseFrom(AckRunCodec.encode(run(acks)));
    } catch (InvalidProtocolBufferException e) {
      throw new AssertionError(e);
    }
  }

  private static List<Ack> decode(AckRun run) {
    return AckRunCodec.decode(run.toByteArray()).acks();
  }

  /** The acks among the events, as if all were of the checkpoint of the first. */
  private static CheckpointEvent.AckRun run(List<Event> events) {
    List<CheckpointEvent.Acked> all =
        events.stream()
            .filter(CheckpointEvent.Acked.class::isInstance)
            .map(CheckpointEvent.Acked.class::cast)
            .toList();
    CheckpointEvent.Acked first = all.get(0);
    return new CheckpointEvent.AckRun(
        first.job(),
        first.attempt(),
        first.checkpoint(),
        all.stream().flatMap(each -> each.acks().stream()).toList());
  }
}
