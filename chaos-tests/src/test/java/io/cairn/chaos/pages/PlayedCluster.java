package io.cairn.chaos.pages;

import io.cairn.coordinator.admin.AdminServer;
import io.cairn.coordinator.admin.Observation;
import io.cairn.coordinator.cluster.Cluster;
import io.cairn.coordinator.http.AdminAccess;
import io.cairn.coordinator.leader.LiveProgress;
import io.cairn.coordinator.leader.placement.JobCopies;
import io.cairn.coordinator.leader.placement.Standby;
import io.cairn.coordinator.leader.store.OrphanSweep;
import io.cairn.coordinator.progress.RecentPaces;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.replication.ClusterMember;
import io.cairn.coordinator.replication.CurrentMembership;
import io.cairn.coordinator.replication.Membership;
import io.cairn.coordinator.state.event.AgentEvent;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.event.MemberEvent;
import io.cairn.coordinator.state.graph.JobGraph;
import io.cairn.coordinator.state.model.AgentState;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobSpec;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.JobStatus;
import io.cairn.coordinator.state.model.Placement;
import io.cairn.coordinator.state.setting.JobSettings;
import io.cairn.coordinator.state.setting.SalvageWait;
import io.cairn.coordinator.state.setting.Setting;
import io.cairn.coordinator.state.value.AgentId;
import io.cairn.coordinator.state.value.JobId;
import io.cairn.coordinator.state.value.TaskPhase;
import io.cairn.process.FreePorts;
import io.cairn.process.HostPort;
import io.cairn.process.threads.Repeated;
import io.cairn.protocol.FormatLevel;
import io.cairn.storage.blob.InMemoryBlobStore;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * A cluster for whoever looks at its pages: the shipped HTTP servers, pages and state machine, on
 * loopback; what Raft and the agents would do is played. So hundreds of jobs cost little, and there
 * is a past of ten minutes as soon as it starts. What pages are shown here they are shown by real
 * coordinators: nothing between the log and the browser is replaced.
 */
public final class PlayedCluster implements AutoCloseable {
  private static final int RESTARTS = 10;

  /** Between two moments at which something may happen. */
  static final long STEP_MILLIS = 200;

  static final long PAST_MILLIS = RecentPaces.POINTS * RecentPaces.EVERY_MILLIS;

  private static final long ELECTION_MILLIS = 600;

  /** As often as agents speak. */
  private static final long SPEAK_MILLIS = 2_000;

  /** Of the past only this much makes a difference to rates. */
  private static final long RATES_MILLIS = 30_000;

  private final PlayedLog log = new PlayedLog(System.currentTimeMillis() - PAST_MILLIS - 60_000);
  private final InMemoryBlobStore blobs = new InMemoryBlobStore();
  private final Map<String, Coordinator> coordinators = new LinkedHashMap<>();
  private final List<PlayedJob> jobs = new ArrayList<>();
  private final ScheduledExecutorService player = Executors.newSingleThreadScheduledExecutor();
  private long playedUntil = System.currentTimeMillis() - PAST_MILLIS;
  private long spokeAt = playedUntil;
  private long notedAt = playedUntil;
  private final Map<JobId, List<RecentPaces.Point>> past = new HashMap<>();

  /** Of the process that would serve pages; gone when it is closed. */
  private record Coordinator(
      ClusterMember member, AdminServer server, LiveProgress live, OrphanSweep orphans) {
    void close() {
      server.close();
      orphans.close();
    }
  }

  private PlayedCluster() {}

  /** Coordinators c1, c2 and so on, of which the second leads. */
  static PlayedCluster start(int count) throws IOException {
    PlayedCluster cluster = new PlayedCluster();
    List<Integer> ports = FreePorts.find(3 * count);
    List<ClusterMember> members = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      members.add(
          new ClusterMember(
              "c" + (i + 1),
              new HostPort("127.0.0.1", ports.get(3 * i)),
              new HostPort("127.0.0.1", ports.get(3 * i + 1)),
              new HostPort("127.0.0.1", ports.get(3 * i + 2))));
    }
    cluster.log.append(cluster.playedUntil, List.of(new MemberEvent.Bootstrap("played-cluster")));
    for (ClusterMember member : members) {
      cluster.serve(new Membership(member.id(), members));
    }
    cluster.log.elect(cluster.playedUntil, Optional.of("c2"));
    return cluster;
  }

  private void serve(Membership membership) throws IOException {
    List<HostPort> voters = membership.members().stream().map(ClusterMember::raft).toList();
    PlayedReplica replica = new PlayedReplica(log, membership.selfId(), voters);
    LiveProgress live = new LiveProgress();
    OrphanSweep orphans = new OrphanSweep(replica, blobs);
    AdminServer server =
        new AdminServer(
            new AdminServer.Entrance(
                membership.self().admin(), Optional.empty(), AdminAccess.off()),
            new Cluster(replica, replica, new CurrentMembership(membership, replica::state)),
            new AdminServer.Stores(blobs, root -> blobs),
            orphans,
            live,
            Observation.none());
    server.start();
    coordinators.put(
        membership.selfId(), new Coordinator(membership.self(), server, live, orphans));
  }

  /** Where a coordinator serves its pages. */
  public String url(String coordinator) {
    Coordinator one = coordinators.get(coordinator);
    if (one == null) {
      throw new IllegalArgumentException(coordinator + " is gone");
    }
    return "http://" + one.member().admin() + "/";
  }

  /** As all of them have it. */
  public ClusterState state() {
    return log.state();
  }

  /** An agent registers, at the time that is being played. */
  void agent(String id, int slots) {
    agent(id, slots, "");
  }

  /** Registers an agent that names its zone. */
  void agent(String id, int slots, String zone) {
    log.append(
        playedUntil,
        List.of(
            new AgentEvent.RegisterAgent(
                new AgentId(id),
                id,
                "10.0.0." + (10 + log.state().agents().size()),
                7400,
                slots,
                SalvageWait.NONE,
                zone,
                "")));
  }

  /** Raises the cluster to the newest format level, which zones and standbys need. */
  void upgrade() {
    log.append(playedUntil, List.of(new MemberEvent.FormatRaised(FormatLevel.NEWEST)));
  }

  /**
   * Gives a job standbys in all states, and begins to drain an agent that runs some of its tasks.
   * The given agent is the standby of every chain that has one. The job must have no forward edges,
   * so that each task is a chain.
   */
  void copyAndDrain(PlayedJob job, AgentId standby, AgentId drained) {
    change(job, "ada", Setting.STANDBY_COPIES, 1);
    log.append(
        playedUntil,
        List.of(new AgentEvent.AgentDraining("drain", drained, true, "ada", playedUntil)));
    JobState state = state().job(job.id());
    JobGraph graph = state.spec().graph();
    List<Standby.State> states = List.of(Standby.State.values());
    List<Standby> standbys = new ArrayList<>();
    for (int task = 0; task < graph.taskCount(); task++) {
      AgentId owner = state.attempt().placement().get(task).agent();
      Standby.State how = task < states.size() ? states.get(task) : Standby.State.IN_STEP;
      standbys.add(
          new Standby(
              List.of(graph.taskName(task)),
              owner,
              how == Standby.State.MISSING ? null : standby,
              how,
              false,
              how == Standby.State.BEHIND ? 42_000 : 0,
              how == Standby.State.IN_STEP ? 0 : 300L << 20,
              ""));
    }
    JobCopies.MoveProgress move =
        new JobCopies.MoveProgress(new TreeSet<>(List.of(standby)), true, 1L << 30, 4L << 30, "");
    JobCopies copies = new JobCopies(Map.of(), standbys, move);
    live().orElseThrow().copies().publish(Map.of(job.id(), copies));
  }

  /** Submits a job and lets it run, if there are slots. */
  PlayedJob job(PlayedJob.Part part) {
    JobSpec spec =
        new JobSpec(
            part.name(),
            part.graph(),
            "0123456789abcdef".repeat(4),
            "com.example.Job",
            new TreeMap<>(Map.of("output", "hdfs://store/" + part.name())),
            new JobSettings(part.everyMillis(), 600_000, 0, 3, RESTARTS, 1_000));
    log.append(playedUntil, List.of(new JobEvent.SubmitJob("submit " + part.name(), spec)));
    JobState state = log.state().jobNamed(part.name());
    if (state == null) {
      throw new IllegalStateException(part.name() + " was not submitted");
    }
    PlayedJob job = new PlayedJob(state.id(), part, playedUntil);
    synchronized (jobs) {
      jobs.add(job);
    }
    deploy(job);
    return job;
  }

  /** Places all tasks on free slots, and says that they run. */
  private void deploy(PlayedJob job) {
    List<Placement> places = free(job.part().graph().taskCount());
    JobState state = log.state().job(job.id());
    if (state == null || places.isEmpty()) {
      return;
    }
    log.append(
        playedUntil,
        List.of(
            new JobEvent.StartAttempt(
                job.id(), state.attemptNumber(), state.newestCompleted(), places)));
    say(job, TaskPhase.RUNNING, "", places.size());
  }

  /** The first tasks of a job report this phase of their attempt. */
  private void say(PlayedJob job, TaskPhase phase, String why, int tasks) {
    JobState state = log.state().job(job.id());
    if (state == null) {
      return;
    }
    List<Event> events = new ArrayList<>();
    for (int task = 0; task < tasks; task++) {
      events.add(
          new JobEvent.TaskStatusUpdate(
              job.id(),
              state.attemptNumber(),
              task,
              phase,
              CheckpointId.NONE,
              why,
              SalvageWait.NONE,
              false,
              false,
              "",
              false,
              false));
    }
    log.append(playedUntil, events);
  }

  /** A task fails in each attempt, until the job is FAILED. */
  void failForGood(PlayedJob job, String why) {
    for (int attempt = 0; state().job(job.id()).status() != JobStatus.FAILED; attempt++) {
      if (attempt > RESTARTS + 1) {
        throw new IllegalStateException("it is still " + state().job(job.id()).status());
      }
      deploy(job);
      say(job, TaskPhase.FAILED, why, 1);
    }
  }

  /** The job that was submitted as number {@code index}, from 0, loses a task now; its name. */
  public String fail(int index) throws Exception {
    PlayedJob job = jobs.get(index);
    player.submit(() -> say(job, TaskPhase.FAILED, "IOException: no such file", 1)).get();
    return state().job(job.id()).spec().name();
  }

  /** Somebody changes a setting of its checkpoints. */
  void change(PlayedJob job, String who, Setting setting, long value) {
    log.append(
        playedUntil,
        List.of(
            new JobEvent.SettingsChanged(
                "change " + setting,
                job.id(),
                who,
                playedUntil,
                new TreeMap<>(Map.of(setting, value)))));
  }

  private List<Placement> free(int wanted) {
    Map<Placement, Integer> used = new HashMap<>();
    for (JobState job : log.state().jobs().values()) {
      if (job.attempt() != null && !job.status().isEnded()) {
        job.attempt().placement().forEach(place -> used.merge(place, 1, Integer::sum));
      }
    }
    List<Placement> free = new ArrayList<>();
    for (int round = 0; free.size() < wanted; round++) {
      int before = free.size();
      for (AgentState agent : log.state().agents().values()) {
        Placement place = new Placement(agent.id(), agent.incarnation());
        if (free.size() < wanted && used.getOrDefault(place, 0) + round < agent.slots()) {
          free.add(place);
        }
      }
      if (free.size() == before) {
        return List.of();
      }
    }
    return free;
  }

  /** Plays what has happened until now, and goes on by the clock. */
  void play() {
    while (playedUntil < System.currentTimeMillis()) {
      step();
    }
    for (int i = 0; i < RecentPaces.POINTS; i++) {
      Map<JobId, RecentPaces.Point> points = new HashMap<>();
      int at = i;
      past.forEach((job, all) -> points.put(job, all.get(Math.min(at, all.size() - 1))));
      coordinators.values().forEach(one -> one.live().paces().add(points));
    }
    var unused =
        player.scheduleAtFixedRate(
            new Repeated("play", this::catchUp), 0, STEP_MILLIS, TimeUnit.MILLISECONDS);
  }

  private void catchUp() {
    while (playedUntil + STEP_MILLIS <= System.currentTimeMillis()) {
      step();
    }
  }

  private Optional<LiveProgress> live() {
    return log.leader().map(coordinators::get).map(Coordinator::live);
  }

  /** All that happens in the next {@link #STEP_MILLIS}. */
  private void step() {
    playedUntil += STEP_MILLIS;
    List<PlayedJob> all;
    synchronized (jobs) {
      all = List.copyOf(jobs);
    }
    if (log.leader().isPresent() && log.hasMajority()) {
      List<Event> events = new ArrayList<>();
      for (PlayedJob job : all) {
        JobState state = log.state().job(job.id());
        if (state != null) {
          events.addAll(job.checkpoints(playedUntil, state));
        }
      }
      log.append(playedUntil, events);
    }
    boolean now = System.currentTimeMillis() - playedUntil < RATES_MILLIS;
    if (playedUntil - spokeAt >= SPEAK_MILLIS) {
      spokeAt = playedUntil;
      for (PlayedJob job : all) {
        JobState state = log.state().job(job.id());
        if (now && state != null && state.status() == JobStatus.RUNNING) {
          live().ifPresent(live -> job.process(playedUntil, SPEAK_MILLIS, live.tasks()));
        }
      }
    }
    if (!now && playedUntil - notedAt >= RecentPaces.EVERY_MILLIS) {
      notedAt = playedUntil;
      for (PlayedJob job : all) {
        past.computeIfAbsent(job.id(), any -> new ArrayList<>())
            .add(job.point(playedUntil, System.currentTimeMillis() - playedUntil));
      }
    }
  }

  /** The process of a coordinator is killed. */
  void kill(String coordinator) {
    Coordinator gone = coordinators.remove(coordinator);
    if (gone != null) {
      gone.close();
    }
    if (log.leader().equals(Optional.of(coordinator))) {
      log.elect(System.currentTimeMillis(), Optional.empty());
    }
  }

  /** After an election of about its usual length this one leads. */
  void elect(String coordinator) {
    var unused =
        player.schedule(
            () -> log.elect(System.currentTimeMillis(), Optional.of(coordinator)),
            ELECTION_MILLIS,
            TimeUnit.MILLISECONDS);
  }

  /** Too few coordinators are left. */
  void loseMajority() {
    log.majority(false);
    log.elect(System.currentTimeMillis(), Optional.empty());
  }

  @Override
  public void close() {
    player.shutdownNow();
    coordinators.values().forEach(Coordinator::close);
  }
}
