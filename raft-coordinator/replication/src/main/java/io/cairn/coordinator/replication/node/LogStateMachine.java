package io.cairn.coordinator.replication.node;

import com.alipay.sofa.jraft.Closure;
import com.alipay.sofa.jraft.Iterator;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.core.StateMachineAdapter;
import com.alipay.sofa.jraft.entity.LeaderChangeContext;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.entity.RaftOutter.SnapshotMeta;
import com.alipay.sofa.jraft.error.RaftError;
import com.alipay.sofa.jraft.error.RaftException;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotReader;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotWriter;
import io.cairn.coordinator.codec.CorruptEntry;
import io.cairn.coordinator.codec.LogCodec;
import io.cairn.coordinator.replication.ClusterMember;
import io.cairn.coordinator.replication.CurrentMembership;
import io.cairn.coordinator.replication.EntryKey;
import io.cairn.coordinator.replication.HeldEntry;
import io.cairn.coordinator.replication.ReplicationSettings;
import io.cairn.coordinator.replication.Term;
import io.cairn.coordinator.replication.disk.DamageException;
import io.cairn.coordinator.replication.disk.Refusal;
import io.cairn.coordinator.replication.node.HeldEntries.Committed;
import io.cairn.coordinator.replication.rpc.JraftAddresses;
import io.cairn.coordinator.state.event.Batch;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.event.MemberEvent;
import io.cairn.coordinator.state.event.MemberEvent.EventsRefused;
import io.cairn.coordinator.state.model.Outcome;
import io.cairn.process.FaultHandler;
import io.cairn.process.HostPort;
import io.cairn.process.failpoint.Failpoint;
import io.cairn.process.logging.LogFields;
import io.cairn.protocol.FormatLevel;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The state machine that jraft calls. It applies committed entries, saves and loads snapshots, and
 * tracks leadership changes.
 *
 * <p>Everything runs on jraft's single apply thread, which must not wait for a disk, a socket or a
 * long-held lock. Any exception in {@link #onApply} is a violated invariant and halts this replica.
 * A replica never skips an entry on its own, because others may have applied it. {@link
 * HeldEntries} says how all replicas come to refuse the same events.
 */
final class LogStateMachine extends StateMachineAdapter {
  private static final Logger LOG = LoggerFactory.getLogger(LogStateMachine.class);

  private final ReplicationSettings settings;
  private final AppliedState applied;
  private final LeadershipTracker leadership;
  private final Proposer proposer;
  private volatile UnaryOperator<MemberEvent.LeaderStarted> explanation = started -> started;
  private final SnapshotFiles snapshots;
  private final FaultHandler faults;
  private final CurrentMembership members;
  private final HeldEntries holds = new HeldEntries();
  private volatile @Nullable HeldEntry held;
  private volatile boolean defers;
  private volatile List<HostPort> voters = List.of();
  private @Nullable LeaderChangeContext unnamed;
  private boolean open;
  private boolean closing;
  private @Nullable RaftException early;
  private volatile @Nullable Refusal refusal;
  private volatile Consumer<String> explainHandover = reason -> {};

  LogStateMachine(
      ReplicationSettings settings,
      AppliedState applied,
      LeadershipTracker leadership,
      Proposer proposer,
      SnapshotFiles snapshots,
      FaultHandler faults) {
    this.settings = settings;
    this.applied = applied;
    this.leadership = leadership;
    this.proposer = proposer;
    this.snapshots = snapshots;
    this.faults = faults;
    this.members = new CurrentMembership(settings.membership(), () -> applied.current().state());
  }

  /** Returns the coordinators as this replica currently knows them. */
  CurrentMembership members() {
    return members;
  }

  /**
   * Returns the voters of the latest Raft configuration. The list is empty if jraft has not
   * reported any change of the configuration.
   */
  List<HostPort> voters() {
    return voters;
  }

  /**
   * Records that the jraft node has opened. Until now, an error made the start fail. From now on,
   * an error halts this replica.
   */
  synchronized void opened() {
    open = true;
    if (early != null) {
      onError(early);
    }
  }

  /** Returns the reason why a snapshot could not be loaded, or empty if no load has failed. */
  Optional<Refusal> refusal() {
    return Optional.ofNullable(refusal);
  }

  /** Records that the node is being stopped, so that its errors are ignored from now on. */
  synchronized void closing() {
    closing = true;
  }

  /** Sets the entries whose events may be refused. Call it before the replica starts. */
  void holdAt(Set<EntryKey> keys, long appliedBefore) {
    holds.list(keys, appliedBefore);
  }

  /** Returns the entry at which this replica waits for a leader's decision, if there is one. */
  Optional<HeldEntry> held() {
    return Optional.ofNullable(held);
  }

  /** Returns the coordinator to which this leader must leave that decision, if there is one. */
  Optional<ClusterMember> decider() {
    return defers ? held().flatMap(entry -> members.member(entry.proposer())) : Optional.empty();
  }

  @Override
  public void onApply(Iterator entries) {
    while (entries.hasNext()) {
      try {
        applyOne(entries);
        entries.next();
      } catch (Throwable broken) { // After any failure, continuing would make this replica diverge.
        haltAt(entries, broken);
        return;
      }
    }
  }

  private void haltAt(Iterator entries, Throwable broken) {
    String what = "entry " + entries.getIndex() + " of term " + entries.getTerm();
    if (broken instanceof DeadEnd) {
      faults.halt(String.valueOf(broken.getMessage()), broken.getCause());
    } else if (broken instanceof CorruptEntry) {
      // The exception's message says everything, so omit the stack trace.
      faults.halt(what + " cannot be applied: " + broken.getMessage(), null);
    } else {
      faults.halt(what + " cannot be applied: " + broken, broken);
    }
    entries.setErrorAndRollback(1, new Status(RaftError.ESTATEMACHINE, "%s", what));
  }

  private List<Outcome> apply(Committed entry) throws DeadEnd {
    try {
      return applied.apply(entry.index(), entry.term(), entry.batch());
    } catch (RuntimeException | StackOverflowError | AssertionError | LinkageError bug) {
      if (applied.current().index() == entry.index()) {
        throw bug; // A listener has thrown, so refusing an event would not help.
      }
      throw DeadEnd.at(entry, bug);
    }
  }

  private void applyOne(Iterator entries) throws DeadEnd {
    Term term = new Term(entries.getTerm());
    Batch batch = batch(entries);
    if (entries.done() instanceof Entry) {
      Failpoint.AFTER_COMMIT.reachedIf(() -> CheckpointEntries.isOne(batch.events()));
    }
    Committed committed = new Committed(entries.getIndex(), term, batch, entries.getData(), false);
    List<Outcome> outcomes = List.of();
    for (Committed released : holds.admit(committed)) {
      outcomes = apply(released);
    }
    held = holds.first(applied.current().state());
    EventsRefused refusal = committed.refusal();
    if (refusal != null) {
      LOG.warn("these events count as refused: {}", refusal.events());
    }
    nameLeader();
    if (entries.done() instanceof Entry entry) {
      proposer.reached(entry, applied.current().state());
      boolean ready = entry.isOpening() && proposer.ready(term);
      if (ready) {
        LOG.atInfo()
            .addKeyValue(LogFields.TERM, term.value())
            .log("leading in term {}, ready at index {}", term, entries.getIndex());
        leadership.ready(settings.membership().selfId(), term);
      }
      entry.applied(outcomes);
    }
  }

  private static Batch batch(Iterator entries) {
    if (entries.done() instanceof Entry entry && entry.isAcks()) {
      return entry.batch();
    }
    ByteBuffer data = entries.getData();
    byte[] bytes = new byte[data.remaining()];
    data.duplicate().get(bytes);
    return LogCodec.decode(bytes);
  }

  @Override
  public void onSnapshotSave(SnapshotWriter writer, Closure done) {
    if (held != null) {
      // jraft would give the snapshot the index of an entry that the state does not include.
      done.run(new Status(RaftError.EBUSY, "an entry waits for a leader's decision"));
      return;
    }
    long begun = System.nanoTime();
    snapshots.save(applied.current().state(), writer, done);
    long micros = TimeUnit.NANOSECONDS.toMicros(System.nanoTime() - begun);
    LOG.info(
        "snapshot of index {} blocked the apply thread for {} us",
        applied.current().index(),
        micros);
  }

  @Override
  public boolean onSnapshotLoad(SnapshotReader reader) {
    try {
      SnapshotMeta meta = reader.load();
      if (meta == null) {
        throw new DamageException("the snapshot in " + reader.getPath() + " has no index");
      }
      applied.replace(meta.getLastIncludedIndex(), snapshots.load(reader));
      holds.clear();
      held = null;
      nameLeader();
      LOG.info("loaded the snapshot of index {}", meta.getLastIncludedIndex());
      return true;
    } catch (DamageException e) {
      refusal = Refusal.damage(e);
    } catch (IOException e) {
      refusal = Refusal.of("the snapshot in " + reader.getPath() + " cannot be read", e);
    }
    LOG.error("snapshot refused: {}", refusal);
    // During start-up, this result makes the node fail to open. At any later time, it makes jraft
    // call onError.
    return false;
  }

  @Override
  public void onLeaderStart(long term) {
    leadership.elected(settings.membership().selfId(), new Term(term));
    List<Event> opening = new ArrayList<>();
    Optional<EventsRefused> failing = holds.failing(applied.rules(), applied.current().state());
    if (failing.isPresent()) {
      if (!mayRefuse(failing.get())) {
        return;
      }
      opening.add(failing.get());
    }
    if (!applied.current().state().isBootstrapped()) {
      opening.add(new MemberEvent.Bootstrap(UUID.randomUUID().toString()));
    }
    if (!applied.current().state().hasLevel(FormatLevel.OLDEST_AT_WORK)) {
      opening.add(new MemberEvent.FormatRaised(FormatLevel.OLDEST_AT_WORK));
    }
    opening.add(
        explanation.apply(new MemberEvent.LeaderStarted(term, settings.membership().selfId())));
    proposer.begin(new Term(term), opening);
  }

  /** Sets what adds its cause to the first event of a term. */
  void explainTermsBy(UnaryOperator<MemberEvent.LeaderStarted> by) {
    explanation = by;
  }

  /** Returns whether this leader may refuse the held events. If not, it must not act. */
  private boolean mayRefuse(EventsRefused events) {
    defers = !held().orElseThrow().proposer().equals(members.selfId());
    if (defers) {
      return false;
    }
    try {
      holds.requireNeverApplied(events);
      return true;
    } catch (DeadEnd unsafe) {
      faults.halt(String.valueOf(unsafe.getMessage()), null);
      return false;
    }
  }

  @Override
  public void onLeaderStop(Status status) {
    defers = false;
    LOG.atInfo()
        .addKeyValue(LogFields.TERM, leadership.view().currentTerm())
        .log("no longer leading: {}", status.getErrorMsg());
    proposer.end();
    leadership.following(null, leadership.view().currentTerm());
  }

  @Override
  public void onStartFollowing(LeaderChangeContext context) {
    Optional<String> id = idOf(context);
    unnamed = id.isEmpty() ? context : null;
    leadership.following(id.orElse(null), context.getTerm());
  }

  /**
   * Tries again to find the leader's id from its address, if that failed before. When a new member
   * leads, this replica may not yet have applied the log entry that gives that member's id.
   */
  private void nameLeader() {
    LeaderChangeContext context = unnamed;
    if (context != null && idOf(context).isPresent()) {
      onStartFollowing(context);
    }
  }

  @Override
  public void onStopFollowing(LeaderChangeContext context) {
    unnamed = null;
    leadership.following(null, context.getTerm());
  }

  @Override
  public void onConfigurationCommitted(Configuration conf) {
    voters = conf.listPeers().stream().map(JraftAddresses::address).toList();
    LOG.info("members are now {}", conf);
  }

  @Override
  public void onShutdown() {
    proposer.end();
    leadership.following(null, leadership.view().currentTerm());
  }

  @Override
  public synchronized void onError(RaftException error) {
    if (!open) {
      early = error;
    } else if (!closing) {
      halt(error);
    }
  }

  /** Sets who learns why jraft hands the leadership over, as it does by itself after an error. */
  void explainHandoversTo(Consumer<String> listener) {
    explainHandover = listener;
  }

  private void halt(RaftException error) {
    String what = String.valueOf(error.getStatus().getErrorMsg());
    if (error.getStatus().getCode() == RaftError.EIO.getNumber()) {
      explainHandover.accept("because it is sick: its disk fails or is full");
      String disk = DiskSpace.describe(settings.directory());
      faults.diskFailed(
          "the Raft log, vote or snapshot cannot be written ("
              + what
              + "): the disk failed or is full ("
              + disk
              + "); fix the disk, then start again",
          error);
    } else {
      explainHandover.accept("because its Raft node has failed");
      faults.halt("the Raft node failed: " + error.getStatus(), error);
    }
  }

  private Optional<String> idOf(LeaderChangeContext context) {
    PeerId leader = context.getLeaderId();
    return leader == null
        ? Optional.empty()
        : members.at(JraftAddresses.address(leader)).map(ClusterMember::id);
  }
}
