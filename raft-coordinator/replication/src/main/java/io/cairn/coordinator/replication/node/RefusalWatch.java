package io.cairn.coordinator.replication.node;

import com.alipay.sofa.jraft.Node;
import io.cairn.coordinator.replication.AppliedListener;
import io.cairn.coordinator.replication.HeldEntry;
import io.cairn.coordinator.replication.rpc.JraftAddresses;
import io.cairn.coordinator.state.event.MemberEvent;
import io.cairn.process.threads.Repeated;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Does the work for {@link HeldEntries} that the apply thread must not do. It passes the leadership
 * to the coordinator that must decide. After the decision it takes a snapshot, so that the replica
 * does not meet the refused events again.
 */
final class RefusalWatch implements AppliedListener, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(RefusalWatch.class);
  private static final long PAUSE_MILLIS = 250;

  /** This gives about one warning a minute. */
  private static final int LOOKS_PER_WARNING = 240;

  private final LogStateMachine fsm;
  private final JraftGroup.Source node;
  private final Supplier<CompletableFuture<Void>> snapshot;
  private volatile boolean needsSnapshot;
  private Repeated.@Nullable Running running;
  private long looksWhileHeld;

  RefusalWatch(
      LogStateMachine fsm, JraftGroup.Source node, Supplier<CompletableFuture<Void>> snapshot) {
    this.fsm = fsm;
    this.node = node;
    this.snapshot = snapshot;
  }

  void start() {
    running = new Repeated("refuse an entry", this::look).start("refusals", 0, PAUSE_MILLIS);
  }

  @Override
  public void onApplied(Applied applied) {
    if (applied.batch().events().stream().anyMatch(MemberEvent.EventsRefused.class::isInstance)) {
      needsSnapshot = true;
    }
  }

  private void look() {
    Node current = node.get();
    HeldEntry held = fsm.held().orElse(null);
    if (held == null) {
      if (needsSnapshot) {
        needsSnapshot = !snapshot.get().handle((done, failure) -> failure == null).join();
      }
      return;
    }
    if (looksWhileHeld++ % LOOKS_PER_WARNING == 0) {
      LOG.warn(
          "entry {} is held until {}, which has appended it, leads and decides what is refused",
          held.index(),
          held.proposer());
    }
    if (current != null) {
      // A transfer fails while that coordinator is down, and is then repeated.
      fsm.decider().ifPresent(to -> current.transferLeadershipTo(JraftAddresses.peer(to.raft())));
    }
  }

  @Override
  public void close() {
    if (running != null) {
      running.close();
    }
  }
}
