package io.cairn.coordinator.replication.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.coordinator.replication.AppliedListener;
import io.cairn.coordinator.replication.Term;
import io.cairn.coordinator.state.StateMachine;
import io.cairn.coordinator.state.Step;
import io.cairn.coordinator.state.event.Batch;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.event.MemberEvent;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.StopMode;
import io.cairn.coordinator.state.value.JobId;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class StateHashesTest {
  private final StateHashes hashes = new StateHashes();

  private static Step stepTo(long index) {
    return StateMachine.apply(ClusterState.empty(), new Batch(index, 0, List.of()));
  }

  private static ClusterState stateAt(long index) {
    return stepTo(index).next();
  }

  private void apply(long index) {
    Batch batch = new Batch(index, 0, List.of());
    hashes.onApplied(
        new AppliedListener.Applied(
            index, new Term(1), ClusterState.empty(), batch, stepTo(index)));
  }

  private static OptionalLong hashOf(long index) {
    return OptionalLong.of(stateAt(index).stateHash());
  }

  @Test
  void anIndexWithoutABatchHasTheHashOfTheOneBefore() {
    assertTrue(hashes.at(5).isEmpty());
    apply(3);
    apply(7);
    assertEquals(hashOf(3), hashes.at(3));
    assertEquals(hashOf(3), hashes.at(6), "a change of the members has no batch");
    assertEquals(hashOf(7), hashes.at(9));
    assertTrue(hashes.at(2).isEmpty());
  }

  @Test
  void theHashWithoutTextsIsKeptBesideTheOneWithTexts() {
    Event refused = new JobEvent.StopJob("r1", new JobId(7), StopMode.CANCEL);
    Batch batch = new Batch(1, 0, List.of(new MemberEvent.Bootstrap("k1"), refused));
    ClusterState state = StateMachine.apply(ClusterState.empty(), batch).next();
    assertNotEquals(state.stateHash(), state.hash(false));

    hashes.onReplaced(4, state);
    apply(5);

    assertEquals(OptionalLong.of(state.stateHash()), hashes.at(4));
    assertEquals(OptionalLong.of(state.hash(false)), hashes.withoutTextsAt(4));
    assertEquals(OptionalLong.of(stateAt(5).hash(false)), hashes.withoutTextsAt(5));
    assertTrue(hashes.withoutTextsAt(3).isEmpty());
  }

  @Test
  void theOldestAreForgotten() {
    for (long index = 1; index <= StateHashes.CAPACITY + 10; index++) {
      apply(index);
    }
    assertTrue(hashes.at(10).isEmpty());
    assertEquals(hashOf(11), hashes.at(11));
    assertEquals(hashOf(StateHashes.CAPACITY), hashes.at(StateHashes.CAPACITY));
  }

  @Test
  void whatLiesBeforeASnapshotIsNotKnown() {
    apply(1);
    hashes.onReplaced(50, stateAt(50));
    assertTrue(hashes.at(49).isEmpty());
    assertEquals(hashOf(50), hashes.at(50));
  }
}
