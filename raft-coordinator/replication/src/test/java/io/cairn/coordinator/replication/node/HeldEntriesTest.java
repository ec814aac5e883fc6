package io.cairn.coordinator.replication.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.coordinator.replication.EntryKey;
import io.cairn.coordinator.replication.Term;
import io.cairn.coordinator.replication.node.HeldEntries.Committed;
import io.cairn.coordinator.state.Samples;
import io.cairn.coordinator.state.event.Batch;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.event.MemberEvent;
import io.cairn.coordinator.state.model.ClusterState;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class HeldEntriesTest {
  private static final Event GOOD = Samples.committed(1, 1, 0, 1);
  private static final Event BAD = Samples.committed(2, 1, 0, 1);
  private static final Rules BUGGY = new PlantedBug((state, event) -> event.equals(BAD));

  private final HeldEntries holds = new HeldEntries();
  private final Committed listed = entry(10, 2, GOOD, BAD, GOOD);

  private static Committed entry(long index, long term, Event... events) {
    Batch batch = new Batch(5, 6, List.of(events));
    return new Committed(index, new Term(term), batch, ByteBuffer.wrap(new byte[] {1}), false);
  }

  @BeforeEach
  void list() {
    holds.list(Set.of(listed.key()), 9);
  }

  @Test
  void everyEventThatThrowsInTheEntriesInFlightIsLeftOutAndNoOther() throws Exception {
    assertEquals(List.of(), holds.admit(listed));
    assertEquals(List.of(), holds.admit(entry(11, 2, BAD)));
    MemberEvent.EventsRefused refusal = holds.failing(BUGGY, ClusterState.empty()).orElseThrow();
    holds.requireNeverApplied(refusal);

    List<Committed> released = holds.admit(entry(13, 3, refusal));

    assertEquals(
        List.of(
            entry(10, 2, GOOD, GOOD).batch(), entry(11, 2).batch(), entry(13, 3, refusal).batch()),
        released.stream().map(Committed::batch).toList());
  }

  @Test
  void moreEntriesThanCanBeInFlightProveThatTheLeaderHasAppliedIt() throws Exception {
    assertEquals(List.of(), holds.admit(listed));
    for (int after = 1; after < Proposer.MAX_ENTRIES_IN_FLIGHT; after++) {
      assertEquals(List.of(), holds.admit(entry(10 + after, 2, GOOD)));
    }

    List<Committed> released = holds.admit(entry(10 + Proposer.MAX_ENTRIES_IN_FLIGHT, 2, GOOD));

    assertEquals(Proposer.MAX_ENTRIES_IN_FLIGHT + 1, released.size());
    assertEquals(listed.batch(), released.get(0).batch());
    assertTrue(released.get(0).isFinal());
  }

  @Test
  void aKeyOfAnotherClusterHoldsNothing() throws Exception {
    Committed other = entry(10, 3, BAD);

    assertEquals(List.of(other), holds.admit(other));
  }

  @Test
  void aReplicaWhoseSnapshotHasTheRefusedEventsIsToldToRebuild() {
    var refusal =
        new MemberEvent.EventsRefused(
            listed.key().toString(), List.of(new MemberEvent.EventPosition(10, 1)));

    DeadEnd end = assertThrows(DeadEnd.class, () -> holds.admit(entry(13, 3, refusal)));

    assertTrue(end.getMessage().contains("rebuild it from the others"), end.getMessage());
  }

  @Test
  void aKeyIsReadAsItIsPrinted() {
    assertEquals(new EntryKey(7, -2), EntryKey.parse(new EntryKey(7, -2).toString()));
    assertThrows(IllegalArgumentException.class, () -> EntryKey.parse("1716"));
  }
}
