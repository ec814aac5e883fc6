package io.cairn.coordinator.replication.node;

import com.alipay.sofa.jraft.Node;
import com.alipay.sofa.jraft.RaftServiceFactory;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.closure.ReadIndexClosure;
import com.alipay.sofa.jraft.core.NodeActions;
import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.entity.NodeId;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.entity.Task;
import com.alipay.sofa.jraft.error.RaftError;
import com.alipay.sofa.jraft.rpc.RpcRequests.TimeoutNowRequest;
import io.cairn.coordinator.replication.AppliedListener;
import io.cairn.coordinator.replication.ClusterMember;
import io.cairn.coordinator.replication.CurrentMembership;
import io.cairn.coordinator.replication.DirectoryLock;
import io.cairn.coordinator.replication.EntryKey;
import io.cairn.coordinator.replication.Lateness;
import io.cairn.coordinator.replication.Leadership;
import io.cairn.coordinator.replication.LeadershipListener;
import io.cairn.coordinator.replication.NotLeaderException;
import io.cairn.coordinator.replication.ReplicaGroup;
import io.cairn.coordinator.replication.ReplicaStartException;
import io.cairn.coordinator.replication.ReplicatedState;
import io.cairn.coordinator.replication.ReplicationSettings;
import io.cairn.coordinator.replication.Term;
import io.cairn.coordinator.replication.disk.DamageException;
import io.cairn.coordinator.replication.disk.RebuildMark;
import io.cairn.coordinator.replication.disk.ReplicaFiles;
import io.cairn.coordinator.replication.election.ElectionRehearsal;
import io.cairn.coordinator.replication.election.VoteRequests;
import io.cairn.coordinator.replication.rpc.JraftAddresses;
import io.cairn.coordinator.replication.rpc.JraftGuards;
import io.cairn.coordinator.replication.rpc.PeerGreeting;
import io.cairn.coordinator.replication.rpc.RaftRpc;
import io.cairn.coordinator.replication.rpc.ReplicaOptions;
import io.cairn.coordinator.replication.rpc.SteadyVoters;
import io.cairn.coordinator.state.StateMachine;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.Outcome;
import io.cairn.process.FaultHandler;
import io.cairn.process.HostPort;
import io.cairn.process.health.EssentialThreads;
import io.cairn.process.health.ThreadWork;
import io.cairn.process.threads.Daemons;
import io.cairn.protocol.channel.TlsEngines;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Implements {@link ReplicatedState} with SOFAJRaft. Create an instance, subscribe the listeners,
 * and then {@linkplain #start start} the instance. It cannot be restarted after it is closed.
 *
 * <p>Besides jraft's own threads, an instance has four threads: one appends entries (see {@link
 * Proposer}), one completes futures, one writes snapshots, and one looks for {@link
 * StalledReplicators}.
 */
public final class JraftReplicatedState implements ReplicatedState {
  private static final String GROUP = "cairn";
  private static final byte[] NO_CONTEXT = new byte[0];
  private static final long CLOSE_MILLIS = 5_000;
  private static final int ELECTIONS_PER_READ = 3;

  private final ReplicationSettings settings;
  private final HostPort bind;
  private final Optional<TlsEngines> tls;
  private final AppliedState applied;
  private final Rehearsal rehearsal;
  private final LeadershipTracker leadership = new LeadershipTracker();
  private final ThreadWork work = new ThreadWork();
  private final ExecutorService answers;
  private final ExecutorService snapshotWriter;
  private final Thread appender;
  private final Proposer proposer;
  private final LogStateMachine fsm;
  private final JraftGroup group;
  private final LeaderLookout lookout;
  private final UnreadableSnapshot unreadable;
  private final ReplicaFiles files;
  private final RebuildMark mark;
  private final Rebuilding rebuilding;
  private @Nullable RefusalWatch refusals;
  private @Nullable DirectoryLock lock;
  private @Nullable RaftRpc rpc;
  private @Nullable PeerGreeting greeting;
  private @Nullable StalledReplicators stalled;
  private volatile @Nullable Node node;
  private volatile @Nullable LinearizableReads reads;

  /**
   * Creates a replica without TLS. It will listen on the Raft address that the settings give for
   * this coordinator.
   *
   * @param faults is called when this replica has to halt
   */
  public JraftReplicatedState(ReplicationSettings settings, FaultHandler faults) {
    this(settings, settings.membership().self().raft(), Optional.empty(), faults);
  }

  /**
   * Creates a replica, which is not started yet.
   *
   * @param bind the address to listen on, which may differ from the Raft address that the other
   *     replicas connect to
   * @param tls if present, secures all connections with other replicas
   * @param faults is called when this replica has to halt
   */
  public JraftReplicatedState(
      ReplicationSettings settings, HostPort bind, Optional<TlsEngines> tls, FaultHandler faults) {
    this(settings, bind, tls, faults, StateMachine::apply);
  }

  /** Creates a replica that applies its log with these rules. */
  JraftReplicatedState(
      ReplicationSettings settings,
      HostPort bind,
      Optional<TlsEngines> tls,
      FaultHandler faults,
      Rules rules) {
    this.applied = new AppliedState(rules);
    this.rehearsal = new Rehearsal(rules, Rehearsal::isRare);
    this.settings = settings;
    this.bind = bind;
    this.tls = tls;
    String id = settings.membership().selfId();
    this.answers = work.pool(1, task -> criticalThread(task, id + "-answers", faults));
    this.snapshotWriter =
        Executors.newSingleThreadExecutor(task -> criticalThread(task, id + "-snapshot", faults));
    this.proposer =
        new Proposer(
            this::append, answers, faults, System::nanoTime, System::currentTimeMillis, rehearsal);
    this.appender = Daemons.of(id + "-appender", proposer);
    SnapshotFiles snapshots = new SnapshotFiles(snapshotWriter);
    this.fsm = new LogStateMachine(settings, applied, leadership, proposer, snapshots, faults);

    StateHashes hashes = new StateHashes();
    applied.subscribe(hashes);
    applied.subscribe(entry -> work.advance());
    this.files = new ReplicaFiles(settings.directory());
    this.mark = new RebuildMark(files);
    this.rebuilding = new Rebuilding(mark, this::leadership, snapshotWriter);
    this.group =
        new JraftGroup(
            () -> node, fsm, leadership, new JraftGroup.Collaborators(hashes, rebuilding, answers));
    this.lookout =
        new LeaderLookout(
            settings, new NodeId(GROUP, self()), () -> raftAddresses(fsm.members().members()));
    leadership.subscribe(lookout);
    fsm.explainTermsBy(started -> lookout.explained(started, state()));
    fsm.explainHandoversTo(this::explainHandover);
    this.unreadable =
        new UnreadableSnapshot(
            () -> {
              explainHandover("because it cannot read its snapshot");
              return transferLeadership();
            },
            () -> {
              var unused = snapshot();
            },
            System::nanoTime);
  }

  /**
   * Lets the cluster refuse the events of these entries whose rules throw. Call this method before
   * {@link #start}. Agents and leaders repeat a refused event, so from now on every event is tried
   * on a copy of the state before it is appended.
   *
   * @param appliedBefore the highest index that an earlier run of this coordinator has applied
   */
  public void mayRefuse(Set<EntryKey> entries, long appliedBefore) {
    if (!entries.isEmpty()) {
      fsm.holdAt(entries, appliedBefore);
      rehearsal.includeAll();
      refusals = new RefusalWatch(fsm, () -> node, this::snapshot);
      applied.subscribe(refusals);
    }
  }

  private PeerId self() {
    return JraftAddresses.peer(settings.membership().self().raft());
  }

  private static List<HostPort> raftAddresses(List<ClusterMember> members) {
    return members.stream().map(ClusterMember::raft).toList();
  }

  /**
   * Locks the directory, binds the Raft address and loads the stored log and snapshot.
   *
   * @throws ReplicaStartException if any of that fails. All resources are then released.
   */
  public synchronized void start() throws ReplicaStartException {
    JraftGuards.install();
    boolean started = false;
    try {
      lock = DirectoryLock.take(settings.directory());
      RaftRpc serving =
          RaftRpc.start(bind, settings.membership().self().raft(), new Incoming(), tls);
      rpc = serving;
      NodeImpl opened = open();
      node = opened;
      fsm.opened();
      LinearizableReads confirmed =
          new LinearizableReads(
              (within, then) -> confirm(opened, within, then),
              LinearizableReads.Threads.on(answers),
              System::nanoTime,
              this::readLimit);
      reads = confirmed;
      rebuilding.watch(confirmed, this::appliedIndex);
      appender.start();
      greet(opened);
      stalled = new StalledReplicators(opened, () -> raftAddresses(members().members()));
      Daemons.of(settings.membership().selfId() + "-replicators", stalled).start();
      if (refusals != null) {
        refusals.start();
      }
      started = true;
    } finally {
      if (!started) {
        close();
      }
    }
  }

  /**
   * Receives the events of the Raft server. It forwards news about the leader to {@link
   * LeaderLookout}, and failures to read this replica's snapshot to {@link UnreadableSnapshot}.
   */
  private final class Incoming implements RaftRpc.Events {
    @Override
    public void heard(long term, String peer) {
      lookout.heard(term, peer);
    }

    @Override
    public void askedToLead(TimeoutNowRequest request) {
      lookout.succession().asked(request, System.nanoTime());
    }

    @Override
    public void connectionLost() {
      lookout.connectionLost();
    }

    @Override
    public VoteRequests.Candidates candidates() {
      return lookout.candidates();
    }

    @Override
    public void snapshotUnreadable(String why) {
      answers.execute(() -> unreadable.found(why));
    }
  }

  private void greet(NodeImpl opened) {
    HostPort self = settings.membership().self().raft();
    ElectionRehearsal rehearsal = new ElectionRehearsal(GROUP, self(), opened.getRpcService());
    PeerGreeting made =
        new PeerGreeting(
            opened.getRpcService(),
            self,
            () -> raftAddresses(members().members()),
            peer -> rehearsal.with(JraftAddresses.peer(peer)));
    greeting = made;
    Daemons.of(settings.membership().selfId() + "-greeting", made).start();
  }

  private void confirm(NodeImpl opened, long withinMillis, Consumer<Status> then) {
    SteadyVoters voters = SteadyVoters.of(opened);
    opened.readIndex(
        NO_CONTEXT,
        new ReadIndexClosure(withinMillis) {
          @Override
          public void run(Status status, long index, byte[] context) {
            if (status.isOk() && fsm.held().isPresent()) {
              then.accept(new Status(RaftError.EAGAIN, "an entry waits to be refused"));
            } else if (status.isOk()) {
              voters.ifStill(answers, () -> then.accept(status), then);
            } else {
              then.accept(status);
            }
          }
        });
  }

  private NodeImpl open() throws ReplicaStartException {
    JraftStorages storages = new JraftStorages(files, mark);
    try {
      files.prepare(settings.bootstrap());
      mark.load();
      var calls = work.around(com.alipay.sofa.jraft.StateMachine.class, fsm);
      ReplicaOptions options = JraftNodeOptions.of(settings, calls, storages, lookout.options(tls));
      NodeImpl opened = (NodeImpl) RaftServiceFactory.createAndInitRaftNode(GROUP, self(), options);
      options.of(opened);
      return opened;
    } catch (DamageException | IOException | RuntimeException e) {
      storages.abandon();
      fsm.refusal().ifPresent(storages.refusals()::add);
      throw RefusedStart.of(settings, storages.refusals(), e);
    }
  }

  /** Has the threads watched that append entries, apply them and complete the futures. */
  public void watchWith(EssentialThreads essential) {
    essential.watch(work);
    essential.watch(proposer.work());
  }

  /** Returns the interface for inspecting and changing the set of voters. */
  public ReplicaGroup group() {
    return group;
  }

  /** Returns the coordinators as this replica currently knows them. */
  public CurrentMembership members() {
    return fsm.members();
  }

  @Override
  public ClusterState state() {
    return applied.current().state();
  }

  @Override
  public long appliedIndex() {
    return applied.current().index();
  }

  @Override
  public Leadership leadership() {
    return leadership.view();
  }

  @Override
  public CompletableFuture<List<Outcome>> propose(Term term, List<Event> events) {
    return proposer.propose(term, events);
  }

  @Override
  public CompletableFuture<ClusterState> readLinearizable() {
    LinearizableReads current = reads;
    if (current == null) {
      return CompletableFuture.failedFuture(new NotLeaderException("this replica is not running"));
    }
    return current.read(this::state);
  }

  @Override
  public void raiseTerm(long term) {
    if (node instanceof NodeImpl current) {
      // The new term is synced to the disk, for which the caller must not wait.
      snapshotWriter.execute(() -> NodeActions.raiseTerm(current, term));
    }
  }

  @Override
  public Lateness lateness() {
    return lookout.lateness();
  }

  /** Returns the time limit for a read. It is longer than an election, even on a busy machine. */
  private Duration readLimit() {
    return LinearizableReads.LIMIT.plus(lateness().extra().multipliedBy(ELECTIONS_PER_READ));
  }

  @Override
  public void explainHandover(String reason, boolean lacksAgents) {
    lookout.succession().announce(reason, lacksAgents, System.nanoTime());
  }

  @Override
  public boolean transferLeadership() {
    Node current = node;
    return current != null
        && leadership().isReady()
        && current.transferLeadershipTo(PeerId.ANY_PEER).isOk();
  }

  @Override
  public boolean transferLeadershipExcept(Set<String> ids) {
    return group.transferToOneOf(members().members().stream().filter(m -> !ids.contains(m.id())));
  }

  @Override
  public void subscribe(AppliedListener listener) {
    applied.subscribe(listener);
  }

  @Override
  public void subscribe(LeadershipListener listener) {
    leadership.subscribe(listener);
  }

  /** Writes a snapshot now. The future completes when the snapshot is durable, or fails. */
  public CompletableFuture<Void> snapshot() {
    CompletableFuture<Void> answer = new CompletableFuture<>();
    Node current = node;
    if (current == null) {
      answer.completeExceptionally(new IllegalStateException("not running"));
      return answer;
    }
    current.snapshot(
        status -> {
          if (status.isOk()) {
            answer.complete(null);
          } else {
            answer.completeExceptionally(new IllegalStateException(status.toString()));
          }
        });
    return answer;
  }

  @Override
  public synchronized void close() {
    fsm.closing();
    reads = null;
    if (refusals != null) {
      refusals.close();
    }
    if (stalled != null) {
      stalled.close();
    }
    if (greeting != null) {
      greeting.stop();
    }
    Node current = node;
    if (current != null) {
      node = null;
      current.shutdown();
      join(current);
    }
    lookout.close();
    proposer.stop();
    if (rpc != null) {
      rpc.close();
      rpc = null;
    }
    Daemons.stop(snapshotWriter, CLOSE_MILLIS);
    Daemons.stop(answers, CLOSE_MILLIS);
    if (lock != null) {
      lock.close();
      lock = null;
    }
  }

  private void append(ByteBuffer data, Entry entry) {
    Node current = node;
    if (current == null) {
      entry.run(new Status(-1, "not running"));
      return;
    }
    try {
      current.apply(new Task(data, entry, entry.term().value()));
    } catch (RuntimeException e) {
      // jraft throws an IllegalStateException while it shuts down, and a NullPointerException if
      // it has just finished doing so. Neither is a fault of a replica that is being closed.
      if (!(e instanceof IllegalStateException) && node != null) {
        throw e;
      }
      entry.run(new Status(-1, "%s", e.getMessage()));
    }
  }

  private static void join(Node node) {
    try {
      node.join();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * Creates a thread that halts the replica if an exception is not caught. If the thread just died,
   * callers would wait forever for its results.
   */
  private static Thread criticalThread(Runnable task, String name, FaultHandler faults) {
    Thread thread = Daemons.of(name, task);
    thread.setUncaughtExceptionHandler(
        (dead, e) -> faults.halt("the thread '" + name + "' failed: " + e, e));
    return thread;
  }
}
