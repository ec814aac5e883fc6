package io.cairn.simulation;

import io.cairn.agent.snapshot.CopyId;
import io.cairn.coordinator.leader.PreparedMove;
import io.cairn.coordinator.state.event.AgentEvent;
import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.model.JobSpec;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.JobStatus;
import io.cairn.coordinator.state.setting.JobSettings;
import io.cairn.coordinator.state.setting.Setting;
import io.cairn.coordinator.state.value.AgentId;
import io.cairn.protocol.FormatLevel;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;

/**
 * Leads a healthy cluster with one large job into a certain situation, and causes one fault there.
 * Random faults would hardly ever meet these situations: some last a few milliseconds, and others
 * arise only after many seconds without a fault.
 */
final class Drill {
  /** One in so many seeds is a drill. This has no common divisor with the number of plans. */
  static final int EVERY = 15;

  private static final String JOB = "job1";
  private static final long STEP_WITHIN = 30_000 * World.MILLI;

  /** A stuck move takes a minute, which is cheaper to simulate with few checkpoints. */
  private static final long STUCK_INTERVAL_MILLIS = 5_000;

  /** The time that a move may take besides the wait for its copies. */
  private static final long MOVE_MILLIS = 10_000;

  private static final List<Plan> PLANS = plans();

  /** What happens in a drill. */
  enum Kind {
    /** A process is killed at a step of a takeover or of a move. */
    KILL,
    /** The targets of a drain never copy anything. */
    STUCK_DRAIN,
    /** The targets of a rescale never copy anything. */
    STUCK_RESCALE,
    /** An owner is paused or cut off while the short lease applies. */
    SILENCE,
    /** An owner is killed while an earlier standby still has an outdated copy. */
    NEW_STANDBY,
    /** See {@link GrayDrill}. */
    GRAY,
    /** See {@link UpgradeDrill}. */
    UPGRADE
  }

  /** One drill. The step and the role are null unless the kind is KILL. */
  record Plan(Kind kind, Steps.Step step, Steps.Role role) {}

  private final Simulation simulation;
  private final Cluster cluster;
  private final World world;
  private final People people;
  private final Plan plan;

  Drill(Simulation simulation, Cluster cluster) {
    this.simulation = simulation;
    this.cluster = cluster;
    this.world = cluster.world();
    this.people = new People(cluster);
    this.plan = cluster.setup().drill();
  }

  private static List<Plan> plans() {
    List<Plan> plans = new ArrayList<>();
    for (Kind kind : List.of(Kind.STUCK_DRAIN, Kind.STUCK_RESCALE)) {
      plans.add(new Plan(kind, null, null));
    }
    plans.addAll(Collections.nCopies(2, new Plan(Kind.SILENCE, null, null)));
    plans.addAll(Collections.nCopies(3, new Plan(Kind.NEW_STANDBY, null, null)));
    for (Steps.Step step : Steps.Step.values()) {
      for (Steps.Role role : Steps.Role.values()) {
        plans.add(new Plan(Kind.KILL, step, role));
      }
    }
    return plans;
  }

  /** Returns the plan of a seed. Consecutive drills go through all plans in turn. */
  static Plan plan(long seed) {
    return PLANS.get(Math.floorMod(seed, PLANS.size()));
  }

  /** Returns the job of a drill. It can be rescaled, and has no standbys yet. */
  static JobSpec job(World world) {
    JobSettings policy =
        new JobSettings(world.delay(300, 900), 15_000, 0, 1 + world.random.nextInt(3), 1_000, 100)
            .with(Setting.MAX_CONCURRENT, 1 + world.random.nextInt(2))
            .with(Setting.TOLERABLE_FAILURES, JobSettings.UNLIMITED)
            .with(Setting.ALIGNMENT_TIMEOUT_MILLIS, JobSettings.NEVER);
    return new Graph(1 + world.random.nextInt(2), 2).spec(JOB, policy);
  }

  void run() {
    simulation.until(() -> isRunning() ? "" : "the job of the drill completes a checkpoint");
    switch (plan.kind()) {
      case KILL -> {
        leadTo(plan.step());
        kill();
      }
      case STUCK_DRAIN, STUCK_RESCALE -> moveWithoutCopies();
      case GRAY -> new GrayDrill(simulation, cluster, job().id()).run();
      case SILENCE -> silence();
      case UPGRADE -> {
        if (world.chance(0.3)) {
          awaitStandbys();
        }
        new UpgradeDrill(simulation, cluster, job().id()).run();
      }
      case NEW_STANDBY -> replaceStandbyAndKillOwner();
    }
    cluster.copyFaults().end();
  }

  private boolean isRunning() {
    return job() != null
        && job().status() == JobStatus.RUNNING
        && !job().newestCompleted().isNone()
        && cluster.ledger().state().members().format() == FormatLevel.NEWEST;
  }

  private void leadTo(Steps.Step step) {
    long slow = (PreparedMove.RECENT_MILLIS + 50) * World.MILLI;
    switch (step) {
      case FIRST_COPY -> {
        cluster.copyFaults().slowDown(slow);
        set(Setting.STANDBY_COPIES, 1);
      }
      case FOLLOWING -> awaitStandbys();
      case TAKEOVER -> {
        awaitStandbys();
        cluster.agent(owner()).crash("before a takeover");
      }
      case ROUND_1, ROUND_2, ROUND_3, ROUND_4 -> {
        cluster.copyFaults().slowDown(slow);
        move(world.chance(0.5));
      }
      case READY, RELOCATION, RESCALE -> {
        if (world.chance(0.5)) {
          awaitStandbys();
        }
        move(step == Steps.Step.READY ? world.chance(0.5) : step == Steps.Step.RESCALE);
      }
    }
  }

  /** Kills the planned process at a random moment of the step. {@link Steps} counts the hits. */
  private void kill() {
    simulation.advanceWhile(() -> victims().isEmpty(), STEP_WITHIN);
    long millis =
        switch (plan.step()) {
          case READY -> 0;
          case TAKEOVER, RELOCATION, RESCALE -> 20;
          default -> 1_500;
        };
    simulation.advanceWhile(() -> true, world.delay(0, millis * World.MILLI));
    List<String> victims = victims();
    if (victims.isEmpty()) {
      world.count("drill misses " + plan.step());
    } else if (plan.role() == Steps.Role.LEADER) {
      cluster.leader().crash("in a drill");
    } else {
      cluster
          .agent(new AgentId(victims.get(world.random.nextInt(victims.size()))))
          .crash("in a drill");
    }
  }

  private List<String> victims() {
    return Steps.now(cluster).stream()
        .filter(part -> part.step() == plan.step() && part.role() == plan.role())
        .map(Steps.Part::process)
        .filter(id -> plan.role() == Steps.Role.LEADER || cluster.agent(new AgentId(id)).isAlive())
        .toList();
  }

  private void moveWithoutCopies() {
    set(Setting.INTERVAL_MILLIS, STUCK_INTERVAL_MILLIS);
    cluster.copyFaults().hang();
    JobState before = job();
    long begun = world.micros();
    move(plan.kind() == Kind.STUCK_RESCALE);
    long limit = PreparedMove.STALLED_MILLIS + MOVE_MILLIS;
    for (long term = 0; !hasMoved(before); ) {
      // Each leader starts its own preparation, with its own limit.
      long now = leaderTerm();
      Violation.unless(
          now != term, "the move still waits after %d ms for a target that never copies", limit);
      term = now;
      simulation.advanceWhile(() -> !hasMoved(before) && leaderTerm() == now, limit * World.MILLI);
      simulation.until(() -> cluster.leader() == null ? "a leader" : "");
    }
    long waited = (world.micros() - begun) / World.MILLI;
    long completed = job().counters().completed() - before.counters().completed();
    Violation.unless(
        completed >= waited / STUCK_INTERVAL_MILLIS / 2,
        "only %d checkpoints complete while a move waits for %d ms",
        completed,
        waited);
    if (waited >= PreparedMove.STALLED_MILLIS) {
      world.count("move goes on without its copies");
    }
  }

  private boolean hasMoved(JobState before) {
    return !job().attemptNumber().equals(before.attemptNumber());
  }

  private long leaderTerm() {
    SimCoordinator leader = cluster.leader();
    return leader == null ? -1 : leader.replica().leadership().readyTerm().orElseThrow().value();
  }

  private void silence() {
    awaitStandbys();
    simulation.until(
        () -> cluster.leader() != null && cluster.leader().isStable() ? "" : "a stable leader");
    SimAgent owner = cluster.agent(owner());
    long micros = world.random.nextLong(600 * World.MILLI, 2_900 * World.MILLI);
    if (world.chance(0.5)) {
      owner.pause(micros);
    } else {
      cluster.coordinators().forEach(coordinator -> cluster.cut(owner.id, coordinator.id));
    }
    simulation.advanceWhile(() -> true, micros);
  }

  private void replaceStandbyAndKillOwner() {
    awaitStandbys();
    CopyId copy = new CopyId(job().id().value(), Standbys.LARGE_OPERATOR, 0, 2);
    for (SimAgent agent : cluster.agents()) {
      AgentId standby = new AgentId(agent.id);
      if (agent.copies().checkpoint(copy) > 0) {
        drain(standby, true);
        simulation.advanceWhile(() -> true, 1_500 * World.MILLI);
        drain(standby, false);
        break;
      }
    }
    simulation.advanceWhile(() -> true, 1_000 * World.MILLI);
    simulation.until(new Standbys(cluster)::missing);
    cluster.agent(owner()).crash("after its standby was replaced");
  }

  private void awaitStandbys() {
    simulation.until(
        () -> {
          if (job().policy().hasStandbys()) {
            return "";
          }
          set(Setting.STANDBY_COPIES, 1);
          return "the job wants standbys";
        });
    simulation.until(new Standbys(cluster)::missing);
  }

  /** Asks for a rescale or a drain, until the request is in the log. */
  private void move(boolean rescale) {
    JobState before = job();
    AgentId owner = owner();
    BooleanSupplier unasked =
        () ->
            !hasMoved(before)
                && job().scale().wish() == null
                && cluster.ledger().state().agent(owner).drain() == null;
    for (long end = world.micros() + STEP_WITHIN; unasked.getAsBoolean(); ) {
      Violation.unless(world.micros() < end, "the request for a move is never accepted");
      if (rescale) {
        TreeMap<String, Integer> lanes = new TreeMap<>(Map.of("count", 3, "write", 3));
        people.propose(new JobEvent.RescaleJob("drill-rescale", job().id(), 0, lanes, "ada"));
      } else {
        drain(owner, true);
      }
      simulation.advanceWhile(unasked, 500 * World.MILLI);
    }
  }

  private void drain(AgentId agent, boolean draining) {
    long now = world.micros() / World.MILLI;
    people.propose(new AgentEvent.AgentDraining("drill-" + draining, agent, draining, "ada", now));
  }

  private void set(Setting setting, long value) {
    SortedMap<Setting, Long> values = new TreeMap<>(Map.of(setting, value));
    long now = world.micros() / World.MILLI;
    people.propose(new JobEvent.SettingsChanged("drill-" + now, job().id(), "ada", now, values));
  }

  /** Returns the agent of the job's first counter. */
  private AgentId owner() {
    int task = job().spec().graph().firstTask(Standbys.LARGE_OPERATOR);
    return job().attempt().placement().get(task).agent();
  }

  private JobState job() {
    return cluster.ledger().state().jobNamed(JOB);
  }
}
