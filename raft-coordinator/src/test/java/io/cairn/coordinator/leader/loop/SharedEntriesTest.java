package io.cairn.coordinator.leader.loop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.coordinator.replication.InMemoryReplicatedState;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.event.MemberEvent;
import io.cairn.coordinator.state.model.Outcome;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

final class SharedEntriesTest {
  private static final Event BOOTSTRAP = new MemberEvent.Bootstrap("cluster-1");

  private final InMemoryReplicatedState replicated = new InMemoryReplicatedState();
  private final SharedEntries entries = new SharedEntries(replicated, replicated.takeLeadership());
  private final long begun = replicated.appliedIndex();

  @Test
  void whatWaitsSharesTheNextEntryAndEachGetsItsOwnAnswer() {
    CompletableFuture<List<Outcome>> later = entries.proposeLater(BOOTSTRAP);
    assertEquals(begun, replicated.appliedIndex());
    List<Outcome> now = entries.propose(BOOTSTRAP).join();
    assertEquals(begun + 1, replicated.appliedIndex());
    assertEquals(1, now.size());
    assertInstanceOf(Outcome.Accepted.class, now.get(0));
    assertEquals(1, later.join().size());
    assertFalse(later.join().get(0) instanceof Outcome.Accepted, later.join().toString());
  }

  @Test
  void whatHasNoNextEventGoesAloneAfterASecond() {
    CompletableFuture<List<Outcome>> later = entries.proposeLater(BOOTSTRAP);
    entries.proposeOverdue(5_000);
    entries.proposeOverdue(5_000 + SharedEntries.MAX_WAIT_MILLIS - 1);
    assertFalse(later.isDone());
    entries.proposeOverdue(5_000 + SharedEntries.MAX_WAIT_MILLIS);
    assertInstanceOf(Outcome.Accepted.class, later.join().get(0));
    entries.proposeOverdue(60_000);
    assertEquals(begun + 1, replicated.appliedIndex());
  }

  @Test
  void aFailureIsToldToAll() {
    CompletableFuture<List<Outcome>> later = entries.proposeLater(BOOTSTRAP);
    replicated.loseLeadership();
    assertTrue(entries.propose(BOOTSTRAP).isCompletedExceptionally());
    assertTrue(later.isCompletedExceptionally());
  }
}
