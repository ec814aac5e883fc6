package io.cairn.coordinator.alarm;

import io.cairn.coordinator.leader.store.TrialWrite;
import io.cairn.coordinator.protocol.CheckpointStatus;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.process.health.Prober;
import io.cairn.storage.blob.BlobStore;
import io.cairn.storage.blob.OwnerProbe;
import io.cairn.storage.blob.StoreOwner;
import java.io.IOException;
import java.util.Collections;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * A coordinator's test of the blob store. It normally only reads, because writes cost more. While a
 * checkpoint keeps waiting for its metadata, it also writes. All replicas see that checkpoint, so
 * their results show whether the store refuses only the leader. Only one thread may use an
 * instance.
 */
final class StoreQuestion implements Prober.Question {
  /**
   * After this long without a test write, the next one may be slow. A follower writes nothing else,
   * so it must first find usable DataNodes. That must not make it look as sick as the leader.
   */
  private static final long COLD_AFTER_NANOS = TimeUnit.MINUTES.toNanos(1);

  private final BlobStore store;
  private final OwnerProbe owner;
  private final Supplier<ClusterState> states;
  private final Runnable warmsUp;
  private final LongSupplier nanoClock;
  private Set<String> committing = Set.of();
  private long coldAtNanos;

  /** Creates a test that calls {@code warmsUp} before its first write after a long pause. */
  StoreQuestion(
      BlobStore store, Supplier<ClusterState> states, Runnable warmsUp, LongSupplier nanoClock) {
    this.store = store;
    this.owner = new OwnerProbe(store);
    this.states = states;
    this.warmsUp = warmsUp;
    this.nanoClock = nanoClock;
    this.coldAtNanos = nanoClock.getAsLong();
  }

  @Override
  public String ask() throws IOException {
    String failure = owner.ask();
    ClusterState state = states.get();
    Set<String> before = committing;
    committing = new HashSet<>();
    for (JobState job : state.jobs().values()) {
      job.unfinished().stream()
          .filter(open -> open.status() == CheckpointStatus.COMMITTING)
          .forEach(open -> committing.add(job.id() + "/" + open.id()));
    }
    if (!Collections.disjoint(before, committing)
        && StoreOwner.read(store).equals(state.clusterId())) {
      write();
    }
    return failure;
  }

  /** See {@link OwnerProbe#owner}. Any thread may call this. */
  String owner() {
    return owner.owner();
  }

  private void write() throws IOException {
    if (nanoClock.getAsLong() - coldAtNanos >= 0) {
      warmsUp.run();
    }
    try {
      TrialWrite.to(store);
    } finally {
      coldAtNanos = nanoClock.getAsLong() + COLD_AFTER_NANOS;
    }
  }
}
