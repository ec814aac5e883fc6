package io.cairn.api.outbox;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.api.BadRecordPolicy;
import io.cairn.api.DeliveryProgress;
import io.cairn.testing.FakeTaskContext;
import io.cairn.testing.FakeTaskState;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** A record that the store refuses costs no other record, and never blocks a job for good. */
class OutboxBadRecordsTest {
  private final MemoryStore.Place store = new MemoryStore.Place(1, 0);

  @Test
  void byDefaultTheTaskFailsAndNamesThePositionAndTheWayOut() throws Exception {
    OutboxAttempt attempt = OutboxAttempt.open(store, 4, 1, FakeTaskState.NONE);
    attempt.checkpoint("one");
    attempt.checkpoint("two", "bad secret", "three");

    var failure = assertThrows(IllegalStateException.class, attempt::deliver);

    assertEquals(
        "bad record at block 2, record 2: it is bad; to go on without it:"
            + " cairn job bad-records 4 out skip",
        failure.getMessage());
    assertEquals(List.of("one"), store.visible());
  }

  @Test
  void aPersonGetsAStuckJobPastIt() throws Exception {
    OutboxAttempt stuck = OutboxAttempt.open(store, 1, 1, FakeTaskState.NONE);
    FakeTaskState checkpoint = stuck.checkpoint("one", "bad", "two");
    assertThrows(IllegalStateException.class, stuck::deliver);

    OutboxAttempt next =
        new OutboxAttempt(
            store, FakeTaskContext.of(0, 1).inJob(1).inAttempt(2).restoring(checkpoint));
    next.context.withPolicy(Optional.of(BadRecordPolicy.skip()));
    next.open().deliver();

    assertEquals(List.of("one", "two"), store.visible());
    assertEquals(List.of(), store.deadLetters);
    DeliveryProgress progress = next.outbox.deliveryProgress().orElseThrow();
    assertEquals(new DeliveryProgress("memory", 0, Duration.ZERO, 2, 1), progress);
  }

  @Test
  void aRestartDoesNotLiftTheLimitOfBadRecordsInARow() throws Exception {
    store.policy = BadRecordPolicy.skip().upTo(3);
    OutboxAttempt first = OutboxAttempt.open(store, 1, 1, FakeTaskState.NONE);
    first.checkpoint("bad", "bad", "bad", "good", "bad", "bad");
    first.deliver();
    FakeTaskState checkpoint = first.checkpoint("bad", "bad");

    OutboxAttempt second = OutboxAttempt.open(store, 1, 2, checkpoint);
    var failure = assertThrows(IllegalStateException.class, second::deliver);

    assertTrue(failure.getMessage().contains("more than 3 in a row"), failure.getMessage());
    assertTrue(failure.getMessage().endsWith("out skip --limit N"), failure.getMessage());
    assertEquals(List.of("good"), store.visible());
  }

  /** Answers are lost, attempts die, and the store names some of the bad records at a time. */
  @Test
  void eachBadRecordIsOneDeadLetterWhateverFails() throws Exception {
    int faults = 0;
    for (long seed = 0; seed < 300; seed++) {
      MemoryStore.Place failing = new MemoryStore.Place(seed, 2);
      failing.policy = BadRecordPolicy.deadLetter();
      List<String> written = walk(new Random(seed), failing);

      assertEquals(
          written.stream().filter(record -> !record.startsWith("bad")).toList(),
          failing.visible(),
          "seed " + seed);
      assertEquals(
          written.stream().filter(record -> record.startsWith("bad")).toList(),
          failing.deadLetters.stream().map(RefusedRecord::record).toList(),
          "seed " + seed);
      faults += failing.faults;
    }
    assertTrue(faults > 1_000, faults + " faults");
  }

  private static List<String> walk(Random random, MemoryStore.Place store) throws Exception {
    List<String> written = new ArrayList<>();
    long attempts = 1;
    OutboxAttempt attempt = OutboxAttempt.open(store, 1, attempts, FakeTaskState.NONE);
    for (int step = 0; step < 20; step++) {
      String[] records = new String[random.nextInt(8)];
      for (int i = 0; i < records.length; i++) {
        records[i] = (random.nextInt(5) == 0 ? "bad " : "good ") + written.size();
        written.add(records[i]);
      }
      FakeTaskState checkpoint = attempt.checkpoint(records);
      if (random.nextBoolean()) {
        var unused = delivers(attempt);
      }
      if (random.nextInt(4) == 0) {
        attempt = OutboxAttempt.open(store, 1, ++attempts, checkpoint);
      }
    }
    for (int tries = 0; !delivers(attempt); tries++) {
      assertTrue(tries < 10_000, "it makes no progress");
    }
    assertEquals(0, attempt.outbox.deliveryProgress().orElseThrow().waitingBytes());
    return written;
  }

  private static boolean delivers(OutboxAttempt attempt) throws Exception {
    try {
      attempt.deliver();
      return true;
    } catch (IOException e) {
      return false;
    }
  }
}
