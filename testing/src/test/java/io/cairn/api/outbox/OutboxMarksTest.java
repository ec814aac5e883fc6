package io.cairn.api.outbox;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.api.DeliveryProgress;
import io.cairn.testing.FakeTaskContext;
import io.cairn.testing.FakeTaskState;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/**
 * Marks that are old, deleted or of somebody else neither block an outbox nor double its output.
 */
class OutboxMarksTest {
  private final MemoryStore.Place store = new MemoryStore.Place(1, 0);

  @Test
  void twoRunsWithTheSameNumbersBothDeliver() throws Exception {
    for (String record : List.of("first", "second")) {
      OutboxAttempt run = OutboxAttempt.open(store, 1, 1, FakeTaskState.NONE);
      run.checkpoint(record);
      run.deliver();
    }

    assertEquals(List.of("first", "second"), store.visible());
  }

  @Test
  void aJobFromASavepointDoesNotDeliverWhatTheOldJobRolledBack() throws Exception {
    OutboxAttempt first = OutboxAttempt.open(store, 1, 1, FakeTaskState.NONE);
    first.checkpoint("one");
    first.deliver();
    FakeTaskState checkpoint = first.checkpoint();
    FakeTaskState savepoint = first.savepoint("two");
    OutboxAttempt second = OutboxAttempt.open(store, 1, 2, checkpoint);
    second.checkpoint("two");
    second.deliver();

    OutboxAttempt other = OutboxAttempt.open(store, 2, 1, savepoint);
    var refused = assertThrows(IllegalStateException.class, other::deliver);

    assertTrue(refused.getMessage().endsWith("--drop-state out/outbox"), refused.getMessage());
    assertEquals(List.of("one", "two"), store.visible());
  }

  @Test
  void aSavepointWhoseOutputHasArrivedIsGoodAfterTheSeal() throws Exception {
    OutboxAttempt first = OutboxAttempt.open(store, 1, 1, FakeTaskState.NONE);
    FakeTaskState savepoint = first.savepoint("one");
    OutboxAttempt.open(store, 1, 2, first.checkpoint("two")).deliver();

    OutboxAttempt other = OutboxAttempt.open(store, 2, 1, savepoint);
    other.checkpoint("three");
    other.deliver();

    assertEquals(List.of("one", "two", "three"), store.visible());
    assertTrue(store.marks.containsValue(0x4000_0000_0000_0002L), "" + store.marks);
  }

  @Test
  void theOutboxOfAnotherJobIsNotSealedBecauseThatMayStillRun() throws Exception {
    OutboxAttempt running = OutboxAttempt.open(store, 1, 1, FakeTaskState.NONE);

    OutboxAttempt.open(store, 2, 1, running.checkpoint("one")).deliver();

    assertEquals(Set.of(0L, 1L), Set.copyOf(store.marks.values()));
  }

  @Test
  void anInstanceWithoutOutputDoesNotDependOnOldMarksForLong() throws Exception {
    FakeTaskState cut = OutboxAttempt.open(store, 1, 1, FakeTaskState.NONE).checkpoint("one");
    new OutboxAttempt(store, FakeTaskContext.of(0, 2).inJob(1).inAttempt(2).restoring(cut))
        .open()
        .deliver();
    var idle =
        new OutboxAttempt(
            store, FakeTaskContext.of(1, 2).inJob(1).inAttempt(2).restoring(cut.withoutBlocks()));
    idle.open().checkpoint();
    idle.deliver();

    assertTrue(store.marks.values().removeIf(mark -> mark >= Delivery.SEALED));
    idle.checkpoint("two");
    idle.deliver();

    assertEquals(List.of("one", "two"), store.visible());
  }

  @Test
  void anOutboxWithoutOutputWritesItsMarkEveryFiveMinutes() throws Exception {
    OutboxAttempt idle = OutboxAttempt.open(store, 1, 1, FakeTaskState.NONE);
    for (int minutes = 0; minutes <= 12; minutes++) {
      idle.nanos = Duration.ofMinutes(minutes).toNanos();
      idle.checkpoint();
      idle.deliver();
    }

    assertEquals(List.of(2L), List.copyOf(store.marks.values()));
    assertEquals(List.of(), store.visible());
  }

  @Test
  void transactionsShrinkUntilAThrottledStoreTakesThem() throws Exception {
    store.mostRecords = 2;
    OutboxAttempt attempt = OutboxAttempt.open(store, 1, 1, FakeTaskState.NONE);
    for (int block = 0; block < 16; block++) {
      attempt.checkpoint("x".repeat(60_000));
    }

    for (int tries = 0; store.visible().size() < 16; tries++) {
      assertTrue(tries < 40, store.visible().size() + " records have arrived");
      try {
        attempt.deliver();
      } catch (IOException e) {
        assertEquals("too slow", e.getMessage());
      }
    }
  }

  @Test
  void outputWaitsFromItsCompleteCheckpointUntilTheStoreHasIt() throws Exception {
    OutboxAttempt attempt = OutboxAttempt.open(store, 1, 1, FakeTaskState.NONE);
    attempt.savepoint("one");
    attempt.nanos = Duration.ofSeconds(5).toNanos();
    assertEquals(0, attempt.outbox.deliveryProgress().orElseThrow().waitingBytes());

    FakeTaskState checkpoint = attempt.checkpoint("two");
    attempt.nanos = Duration.ofSeconds(25).toNanos();
    DeliveryProgress waiting = attempt.outbox.deliveryProgress().orElseThrow();
    assertEquals(Duration.ofSeconds(20), waiting.waitingFor());
    assertTrue(waiting.waitingBytes() > 6, "" + waiting);

    OutboxAttempt next = OutboxAttempt.open(store, 1, 2, checkpoint);
    store.leave(1);
    assertThrows(IOException.class, next::deliver);
    assertEquals(
        waiting.waitingBytes(), next.outbox.deliveryProgress().orElseThrow().waitingBytes());

    next.deliver();
    assertEquals(
        Optional.of(new DeliveryProgress("memory", 0, Duration.ZERO, 2, 0)),
        next.outbox.deliveryProgress());
  }
}
