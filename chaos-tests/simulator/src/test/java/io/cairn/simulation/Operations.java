package io.cairn.simulation;

import io.cairn.coordinator.state.event.AgentEvent;
import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.model.AgentState;
import io.cairn.coordinator.state.model.JobSpec;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.RestoreWish;
import io.cairn.coordinator.state.model.StopMode;
import io.cairn.coordinator.state.setting.JobSettings;
import io.cairn.coordinator.state.setting.Setting;
import io.cairn.coordinator.state.value.AgentId;
import io.cairn.coordinator.state.value.JobId;
import io.cairn.coordinator.state.value.RuleLevel;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** What people do with agents and whole jobs: drain, rescale, restart, continue, restore. */
final class Operations {

  static final String RESTORED = "refugee";

  private static final int MAX_LANES = 3;

  private final Cluster cluster;
  private final World world;
  private final People people;
  private final Jobs jobs;
  private final Foreign foreign;
  private AgentId drained;
  private int requests;

  Operations(Cluster cluster, People people, Jobs jobs) {
    this.cluster = cluster;
    this.world = cluster.world();
    this.people = people;
    this.jobs = jobs;
    this.foreign = new Foreign(cluster.files(), cluster.ledger().cuts());
  }

  /** Somebody does something. */
  void touch(JobState job) {
    requests++;
    int dice = world.random.nextInt(20);
    if (dice < 8) {
      rescale(job);
      if (world.chance(0.5)) {
        // Once more: a checkpoint may then be of a graph of before the last one.
        JobId id = job.id();
        world.after(
            world.delay(200 * World.MILLI, 1_500 * World.MILLI),
            cluster.eternal(),
            () -> rescale(cluster.ledger().state().job(id)));
      }
    } else if (dice < 10) {
      world.count("person restarts a job");
      people.propose(new JobEvent.RestartJob("restart-" + requests, job.id(), "ada"));
    } else if (dice < 16) {
      drain();
    } else if (dice < 18) {
      again(job);
    } else {
      restore();
    }
  }

  /** Who takes the in-flight records of older sinks is beyond what {@link Outputs} follows. */
  static boolean mayBeRescaled(JobState job) {
    return job.policy().get(Setting.ALIGNMENT_TIMEOUT_MILLIS) == JobSettings.NEVER
        && !Graph.isApart(job.spec().graph());
  }

  void rescale(JobState job) {
    if (job == null || !mayBeRescaled(job)) {
      return;
    }
    requests++;
    world.count("person rescales a job");
    TreeMap<String, Integer> operators = new TreeMap<>();
    int all = 0;
    if (world.chance(0.1)) {
      all = 1 + world.random.nextInt(2);
    } else {
      Graph graph = anyGraph();
      operators.putAll(Map.of("read", graph.sources(), "count", graph.lanes()));
      if (world.chance(0.95)) {
        operators.put("write", graph.lanes());
      }
    }
    people.propose(new JobEvent.RescaleJob("rescale-" + requests, job.id(), all, operators, "ada"));
  }

  private Graph anyGraph() {
    return new Graph(1 + world.random.nextInt(2), 1 + world.random.nextInt(MAX_LANES));
  }

  /** Always drains the same agent, whatever is still under way, so that another one is left. */
  private void drain() {
    List<AgentState> agents = agents();
    if (drained == null && !agents.isEmpty()) {
      drained = agents.get(world.random.nextInt(agents.size())).id();
    }
    for (AgentState agent : agents) {
      if (agent.id().equals(drained) && (agent.drain() == null || world.chance(0.7))) {
        drain(agent, agent.drain() == null);
      }
    }
  }

  private void drain(AgentState agent, boolean draining) {
    world.count("person " + (draining ? "drains an agent" : "lets an agent have tasks again"));
    people.propose(
        new AgentEvent.AgentDraining(
            "drain-" + requests, agent.id(), draining, "ada", world.micros() / World.MILLI));
  }

  private List<AgentState> agents() {
    List<AgentState> agents = new ArrayList<>();
    cluster.ledger().state().agents().values().forEach(agents::add);
    return agents;
  }

  /** A job of the same name goes on, at another parallelism maybe. */
  private void again(JobState job) {
    if (!job.status().isEnded() && world.chance(0.3)) {
      jobs.stop(job, StopMode.CANCEL);
      world.after(
          world.delay(World.MILLI, 800 * World.MILLI), cluster.eternal(), () -> goOn(job.id()));
    } else {
      goOn(job.id());
    }
  }

  private void goOn(JobId id) {
    JobState job = cluster.ledger().state().job(id);
    if (job != null && job.status().isEnded()) {
      requests++;
      world.count("person continues a job");
      JobSpec spec = job.spec();
      boolean same = !mayBeRescaled(job);
      JobSpec wanted = same || world.chance(0.5) ? spec : at(spec, anyGraph());
      people.propose(
          new JobEvent.SubmitJob(
              "again-" + requests, successor(wanted), RestoreWish.continuing(List.of())));
    }
  }

  /**
   * Returns the specification with which a name is continued. Each job that {@link #restore} begins
   * has its own graph and settings, so those of an earlier one could rescale the newest.
   */
  JobSpec successor(JobSpec wanted) {
    JobState last = jobs.named(RESTORED);
    boolean fixed = wanted.name().equals(RESTORED) && last != null && !mayBeRescaled(last);
    return fixed ? last.spec() : wanted;
  }

  static JobSpec at(JobSpec spec, Graph graph) {
    return spec.withGraph(
        spec.graph().withParallelism(List.of(graph.sources(), graph.lanes(), graph.lanes())));
  }

  void restore() {
    Graph graph = new Graph(1 + world.random.nextInt(2), 1 + world.random.nextInt(2));
    JobSettings policy = jobs.policy(1);
    JobEvent.RestoreJob restore =
        foreign.restore("restore-" + requests, graph.spec(RESTORED, policy), graph);
    boolean accepted =
        cluster.ledger().state().hasLevel(RuleLevel.NAME_HISTORY) && world.chance(0.3);
    people.propose(
        new JobEvent.RestoreJob(restore.requestId(), restore.spec(), restore.from(), accepted));
  }
}
