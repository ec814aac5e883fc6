package io.cairn.simulation;

import io.cairn.agent.health.SimulatedProcess;
import io.cairn.agent.hosting.HostedJobs;
import io.cairn.agent.hosting.PeerGrace;
import io.cairn.agent.session.ProbeReports;
import io.cairn.agent.session.Report;
import io.cairn.agent.session.SessionClient;
import io.cairn.agent.session.SessionClientSettings;
import io.cairn.agent.session.SessionListener;
import io.cairn.coordinator.sickness.Evidence;
import io.cairn.coordinator.state.member.Symptom;
import io.cairn.protocol.FormatLevel;
import io.cairn.protocol.v1.AgentHello;
import io.cairn.protocol.v1.CheckpointComplete;
import io.cairn.protocol.v1.Deploy;
import io.cairn.protocol.v1.FailedLink;
import io.cairn.protocol.v1.Follow;
import io.cairn.protocol.v1.HeartbeatReply;
import io.cairn.protocol.v1.HostedAttempt;
import io.cairn.protocol.v1.JobView;
import io.cairn.protocol.v1.Member;
import io.cairn.protocol.v1.OwnProbes;
import io.cairn.protocol.v1.ProbedPeer;
import io.cairn.protocol.v1.ProcessEnd;
import io.cairn.protocol.v1.Refused;
import io.cairn.protocol.v1.TaskPlace;
import io.cairn.protocol.v1.UploadProgress;
import io.cairn.protocol.v1.Welcome;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** An agent process: the shipped session and hosted jobs, around modelled tasks. */
final class SimAgent {
  /** The time in which the tasks of an agent that is told to stop may move away. */
  private static final long MOVE_WITHIN = 4_000 * World.MILLI;

  final String id;
  private final String zone;
  final String pool;
  final int slots;
  private final Cluster cluster;
  private final World world;
  private final SimDisk disk = new SimDisk();
  private final SimCopyDisk copies = new SimCopyDisk(this);
  private World.Life life = new World.Life();
  private Running running;
  private int starts;
  private String clusterId = "";
  private ProcessEnd previousEnd;

  private final class Running implements SessionListener {
    private final SessionClient session;
    private final HostedJobs jobs;
    private final SimStore store;
    private final Uploads uploads;
    private final SimCopier copier = new SimCopier(SimAgent.this);
    private final PeerGrace grace = new PeerGrace();

    /** By job, then by region. */
    private final Map<Long, Map<Integer, SimAttempt>> attempts = new TreeMap<>();

    private final Set<CheckpointComplete> confirmed = new HashSet<>();
    private final SimProbes probes = new SimProbes(id, cluster, life);
    private List<ProbedPeer> peers = List.of();
    private final SimulatedProcess process =
        new SimulatedProcess(() -> world.micros() / World.MILLI, this::exit);
    private List<String> unreachable = List.of();
    private long incarnation;
    private long term;
    private boolean terminated;
    private boolean leaving;

    Running() {
      World.Life ofThisRun = life;
      AgentHello hello =
          AgentHello.newBuilder()
              .setProtocolVersion(1)
              .setAgentId(id)
              .setNonce(nonce())
              .setDataHost(id)
              .setDataPort(1)
              .setZone(zone)
              .setPool(pool)
              .setSlots(slots)
              .setFormatLevel(FormatLevel.NEWEST)
              .build();
      if (previousEnd != null) {
        hello = hello.toBuilder().setPreviousEnd(previousEnd).build();
      }
      if (cluster.setup().isGray()) {
        world.after(1_000 * World.MILLI, life, this::look);
      }
      this.store = cluster.store(id, life, () -> crash("in store"));
      this.uploads = new Uploads(SimAgent.this, store);
      this.jobs = new HostedJobs(this::host, view -> {});
      this.session =
          new SessionClient(
              new SessionClientSettings(hello, cluster.sessionAddresses(), List.of()),
              cluster.dialer(id, life),
              SimThread.one(world, life),
              () -> world.nanos(ofThisRun),
              this);
    }

    private void look() {
      world.after(1_000 * World.MILLI, life, this::look);
      cluster
          .ailments()
          .leaks
          .forEach(
              (job, rate) ->
                  process.leak(attempts(job).stream().anyMatch(SimAttempt::isRunning) ? rate : 0));
      cluster.ailments().hasExhausted |= process.isExhausted();
      process.look(jobs.hosted(), cluster.ailments().supervised);
    }

    private void exit(ProcessEnd.Builder end) {
      previousEnd = end == null ? null : end.setIncarnation(incarnation).build();
      world.after(
          1,
          life,
          () -> {
            Violation.unless(
                !cluster.ailments().exited.containsValue(pool),
                "%s exits while another agent of its pool is not back: %s",
                id,
                cluster.ailments().exited);
            cluster.ailments().exited.put(id, pool);
            world.count("healing: an agent exits for " + (end == null ? "a leak" : "a task"));
            crash("by its own choice");
          });
    }

    @Override
    public void healthOrders(HeartbeatReply reply) {
      process.answered(reply.getExit());
      unreachable =
          reply.getProbedCoordinatorsList().stream()
              .map(Member::getId)
              .filter(other -> cluster.network().isCut(id, other))
              .toList();
    }

    private List<HostedJobs.Host> host(Deploy deploy) {
      Map<Integer, SimAttempt> begun = new TreeMap<>();
      for (TaskPlace place : deploy.getPlacesList()) {
        if (place.getAgentId().equals(id) && place.getAttempt() == 0) {
          begun.computeIfAbsent(
              place.getPart(), region -> new SimAttempt(deploy, region, SimAgent.this));
        }
      }
      attempts.computeIfAbsent(deploy.getJobId(), job -> new TreeMap<>()).putAll(begun);
      return List.copyOf(begun.values());
    }

    private void hear(long now) {
      Violation.unless(now >= term, "%s obeys term %d after term %d", id, now, term);
      term = now;
    }

    @Override
    public void welcomed(Welcome welcome, String coordinator) {
      hear(welcome.getTerm());
      clusterId = welcome.getClusterId();
      incarnation = welcome.getIncarnation();
      cluster.ailments().exited.remove(id);
      grace.lease(welcome.getLeaseMillis());
      world.count("agent welcomed");
      world.trace(
          id,
          "welcomed by %s in term %d, incarnation %d",
          coordinator,
          welcome.getTerm(),
          welcome.getIncarnation());
    }

    @Override
    public void members(List<Member> members) {}

    @Override
    public void lost(long ofTerm, String coordinator, String reason) {
      world.count("session lost");
      world.trace(id, "lost %s: %s", coordinator, reason);
    }

    @Override
    public void deploy(Deploy deploy) {
      hear(deploy.getTerm());
      world.trace(id, "deploy job %d attempt %d", deploy.getJobId(), deploy.getAttempt());
      jobs.deploy(deploy);
    }

    @Override
    public void view(JobView view) {
      hear(view.getTerm());
      jobs.view(view);
      uploads.view(view);
    }

    @Override
    public void follow(Follow follow) {
      hear(follow.getTerm());
      world.trace(
          id,
          "follows %d tasks of job %d to checkpoint %d",
          follow.getSnapshotsCount(),
          follow.getJobId(),
          follow.getCheckpointId());
      copier.follow(follow);
    }

    @Override
    public List<io.cairn.protocol.v1.JobCopies> copies() {
      return copier.report();
    }

    @Override
    public int tasksHere(long jobId, long attempt) {
      return jobs.tasks(jobId, attempt);
    }

    @Override
    public void ackSent(CheckpointComplete ack, long ofTerm) {
      Violation.unless(
          !confirmed.contains(ack), "%s sends a confirmed ack again: %s", id, shown(ack));
      world.trace(id, "sends ack %s", shown(ack));
    }

    @Override
    public void ackConfirmed(CheckpointComplete ack, long ofTerm) {
      confirmed.add(ack);
      world.count("ack confirmed");
      cluster.ledger().confirmed(ack);
    }

    @Override
    public void refusedForGood(Refused.Code code, String reason) {
      world.count("agent refused: " + code);
      crash(reason);
    }

    @Override
    public void broken(String what) {
      throw new Violation(id + ": " + what);
    }

    @Override
    public List<HostedAttempt> hosted() {
      return disk.hosted(jobs.hosted());
    }

    @Override
    public OwnProbes probes() {
      Evidence.Member own = probes.evidence();
      OwnProbes.Builder report =
          ProbeReports.of(
              own.probe(Symptom.DISK), own.probe(Symptom.STORE), own.probe(Symptom.THREADS))
              .toBuilder();
      process.addTo(report);
      return report.addAllUnreachableCoordinators(unreachable).build();
    }

    @Override
    public void probeLinks(List<ProbedPeer> named) {
      peers = named;
    }

    @Override
    public List<FailedLink> failedLinks() {
      return probes.failedLinks(peers);
    }

    @Override
    public List<UploadProgress> progress() {
      return List.of();
    }
  }

  SimAgent(String id, String zone, String pool, int slots, Cluster cluster) {
    this.pool = pool;
    this.slots = slots;
    this.id = id;
    this.zone = zone;
    this.cluster = cluster;
    this.world = cluster.world();
  }

  private static String shown(CheckpointComplete ack) {
    return ack.getJobId() + "/" + ack.getCheckpointId() + " task " + ack.getTask();
  }

  void start() {
    if (running != null && !life.isOver()) {
      return;
    }
    life = World.Life.of(() -> crash("at a failpoint"));
    starts++;
    running = new Running();
    running.session.start(clusterId);
    world.trace(id, "starts, nonce %s", nonce());
  }

  String nonce() {
    return id + "n" + starts;
  }

  void crash(String why) {
    if (!life.isOver() && running != null) {
      world.count("fault: agent dies");
      world.trace(id, "dies: %s", why);
      Steps.dies(cluster, id);
      life.end();
      cluster.cutAll(id);
      running.attempts.values().forEach(job -> job.values().forEach(cluster::channelsBroke));
      world.after(
          world.delay(100 * World.MILLI, 5_000 * World.MILLI), cluster.eternal(), this::start);
    }
  }

  /** The process gets SIGTERM, and takes the steps of {@code AgentShutdown}. */
  void terminate() {
    if (isAlive() && !running.terminated) {
      world.count("fault: agent gets SIGTERM");
      world.trace(id, "gets SIGTERM");
      Running process = running;
      process.terminated = true;
      World.Life ofProcess = life;
      var unused =
          process
              .session
              .moveTasksAway()
              .thenRun(() -> world.after(1, ofProcess, () -> leave(process)));
      world.after(MOVE_WITHIN, life, () -> leave(process));
    }
  }

  private void leave(Running process) {
    if (!process.leaving) {
      process.leaving = true;
      World.Life ofProcess = life;
      var unusedStop = process.jobs.stopAll();
      var unused =
          process
              .session
              .leave()
              .thenRun(() -> world.after(1, ofProcess, () -> crash("after SIGTERM")));
      world.after(1_000 * World.MILLI, life, () -> crash("after SIGTERM"));
    }
  }

  /** Returns whether the process lives and has not been told to stop. */
  boolean isStaying() {
    return isAlive() && !running.terminated;
  }

  /** It stands still for a while. */
  void pause() {
    pause(world.delay(50 * World.MILLI, 6_000 * World.MILLI));
  }

  void pause(long micros) {
    if (isAlive()) {
      world.count("fault: agent is paused");
      world.trace(id, "is paused for %d us", micros);
      world.pause(life, micros, world.chance(0.3));
    }
  }

  void report(Report report) {
    if (!life.isOver()) {
      running.session.report(report);
    }
  }

  /** What began last here of that region of the job, or null. */
  SimAttempt attempt(long job, int region) {
    return life.isOver() || running == null
        ? null
        : running.attempts.getOrDefault(job, Map.of()).get(region);
  }

  /** Of all regions. */
  List<SimAttempt> attempts(long job) {
    return life.isOver() || running == null
        ? List.of()
        : List.copyOf(running.attempts.getOrDefault(job, Map.of()).values());
  }

  boolean isAlive() {
    return running != null && !life.isOver();
  }

  /** How long an attempt whose peer is gone leaves it to the coordinators to find out. */
  long graceMillis() {
    return running.grace.millis();
  }

  SimulatedProcess process() {
    return running.process;
  }

  SimDisk disk() {
    return disk;
  }

  SimCopyDisk copies() {
    return copies;
  }

  SimCopier copier() {
    return running.copier;
  }

  SimStore store() {
    return running.store;
  }

  String zoneOrHost() {
    return zone.isEmpty() ? id : zone;
  }

  Uploads uploads() {
    return running.uploads;
  }

  World.Life life() {
    return life;
  }

  Cluster cluster() {
    return cluster;
  }
}
