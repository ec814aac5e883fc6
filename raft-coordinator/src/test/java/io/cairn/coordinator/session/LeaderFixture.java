package io.cairn.coordinator.session;

import io.cairn.coordinator.leader.LiveProgress;
import io.cairn.coordinator.leader.Scenario;
import io.cairn.coordinator.leader.agents.AgentLiveness;
import io.cairn.coordinator.leader.loop.LeaderLoop;
import io.cairn.coordinator.leader.loop.LeaderSettings;
import io.cairn.coordinator.leader.store.StoreThreads;
import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.protocol.CheckpointStatus;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.replication.Await;
import io.cairn.coordinator.replication.ClusterMember;
import io.cairn.coordinator.replication.InMemoryReplicatedState;
import io.cairn.coordinator.replication.Membership;
import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.event.MemberEvent;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.JobStatus;
import io.cairn.coordinator.state.setting.JobSettings;
import io.cairn.process.HostPort;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * A leader with everything but the log: its loop, its sessions on a real port, a store in memory.
 */
final class LeaderFixture implements AutoCloseable {
  /** So long that no agent is lost because the machine is busy. */
  private static final long LONG_LEASE_MILLIS = 60_000;

  /** For those that test what becomes of a silent agent. */
  static final long SHORT_LEASE_MILLIS = 4_000;

  private static final int CLOCK_STEP_MILLIS = 5;

  final InMemoryReplicatedState replicated = new InMemoryReplicatedState();
  final GatedBlobStore store = new GatedBlobStore();
  final LiveProgress progress = new LiveProgress();
  final List<String> faults = new CopyOnWriteArrayList<>();
  private final long leaseMillis;
  private final ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor();
  private LeaderLoop loop;
  private SessionServer server;

  LeaderFixture() throws Exception {
    this(LONG_LEASE_MILLIS);
  }

  LeaderFixture(long leaseMillis) throws Exception {
    this.leaseMillis = leaseMillis;
    replicated.applyAsOther(List.of(new MemberEvent.Bootstrap("cluster-1")));
    var unused =
        clock.scheduleAtFixedRate(
            () -> replicated.advance(Duration.ofMillis(CLOCK_STEP_MILLIS)),
            CLOCK_STEP_MILLIS,
            CLOCK_STEP_MILLIS,
            TimeUnit.MILLISECONDS);
    begin();
  }

  /** The leader is gone with all its memory; another one takes over. */
  void failover() throws Exception {
    replicated.loseLeadership();
    end();
    begin();
  }

  private void begin() throws Exception {
    HostPort any = new HostPort("127.0.0.1", 1);
    Membership members = new Membership("c1", List.of(new ClusterMember("c1", any, any, any)));
    AgentLiveness liveness = new AgentLiveness(System::nanoTime);
    loop =
        new LeaderLoop(
            replicated,
            store,
            StoreThreads.start(),
            liveness,
            new LeaderSettings(leaseMillis),
            System::nanoTime);
    server =
        new SessionServer(
            replicated,
            members,
            liveness,
            progress,
            new SessionSettings(leaseMillis),
            (what, cause) -> faults.add(what));
    loop.publishOn(progress.copies(), progress.health());
    loop.start((what, cause) -> faults.add(what));
    server.start(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
    replicated.takeLeadership();
  }

  private void end() {
    server.close();
    loop.close();
  }

  InetSocketAddress address() {
    return server.address();
  }

  /** How many agents have a session. */
  long sessions() {
    return server.load().sessions();
  }

  void submit(JobSettings policy) {
    replicated.applyAsOther(List.of(new JobEvent.SubmitJob("r1", Scenario.spec(policy))));
  }

  JobState job() {
    return Objects.requireNonNull(replicated.state().job(Scenario.JOB));
  }

  void awaitJob(JobStatus status) {
    Await.until("the job is " + status, () -> job().status() == status);
  }

  void awaitCheckpoint(long id, CheckpointStatus status) {
    Await.until("checkpoint " + id + " is " + status, () -> is(id, status));
  }

  private boolean is(long id, CheckpointStatus status) {
    CheckpointState checkpoint = job().checkpoint(new CheckpointId(id));
    return checkpoint != null && checkpoint.status() == status;
  }

  static String metadata(long checkpoint) {
    return "jobs/1/checkpoints/" + checkpoint + "/_metadata";
  }

  void awaitFile(String path) {
    Await.until(path + " exists", () -> store.exists(path));
  }

  @Override
  public void close() {
    store.letGo();
    end();
    clock.shutdownNow();
  }
}
