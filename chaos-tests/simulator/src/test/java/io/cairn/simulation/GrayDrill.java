package io.cairn.simulation;

import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.member.Exclusion;
import io.cairn.coordinator.state.model.AgentState;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.Placement;
import io.cairn.coordinator.state.rules.slots.Slots;
import io.cairn.coordinator.state.setting.Setting;
import io.cairn.coordinator.state.value.AgentId;
import io.cairn.coordinator.state.value.JobId;
import io.cairn.simulation.Ailments.Ailment;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Makes one or two members of a healthy cluster sick, and heals them only when the job makes
 * progress again. In other runs, all members have the trouble, and then nothing may move.
 */
final class GrayDrill {
  /** One in so many seeds of the general walk is such a drill. */
  static final int EVERY = 97;

  static final String HALT = "gray: a leader halts";

  private static final long SECOND = 1_000 * World.MILLI;

  private static final List<Ailment> OF_LEADERS =
      List.of(
          Ailment.HANGING_DISK,
          Ailment.SLOW_DISK,
          Ailment.READ_ONLY_DISK,
          Ailment.CUT_FROM_STORE,
          Ailment.STUCK_THREAD);

  private static final List<Ailment> OF_AGENTS =
      List.copyOf(EnumSet.complementOf(EnumSet.of(Ailment.FLAKY_STORE)));

  private static final List<Ailment> OF_ALL =
      List.of(
          Ailment.CUT_FROM_STORE,
          Ailment.FLAKY_STORE,
          Ailment.HANGING_UPLOADS,
          Ailment.SLOW_DISK,
          Ailment.DEAD_LINKS,
          Ailment.BAD_MACHINE);

  private final Simulation simulation;
  private final Cluster cluster;
  private final World world;
  private final Ailments ailments;
  private final JobId id;
  private final Map<String, Ailment> victims = new TreeMap<>();

  GrayDrill(Simulation simulation, Cluster cluster, JobId id) {
    this.simulation = simulation;
    this.cluster = cluster;
    this.world = cluster.world();
    this.ailments = cluster.ailments();
    this.id = id;
  }

  /** Returns the situations that many such drills have never reached. */
  static List<String> missed(Map<String, Integer> counts) {
    List<String> wanted = new ArrayList<>(List.of(HALT));
    OF_LEADERS.forEach(ailment -> wanted.add("gray: leader with " + ailment));
    OF_AGENTS.forEach(ailment -> wanted.add("gray: agent with " + ailment));
    OF_ALL.forEach(ailment -> wanted.add("gray: all with " + ailment));
    wanted.removeIf(counts::containsKey);
    return wanted;
  }

  void run() {
    cluster.addLargeAgent();
    set(
        Map.of(
            Setting.TIMEOUT_MILLIS,
            600_000L,
            Setting.INTERVAL_MILLIS,
            2_000L,
            Setting.STANDBY_COPIES,
            (long) world.random.nextInt(2)));
    pass(4);
    switch (world.random.nextInt(10)) {
      case 0, 1, 2 -> troubleAll();
      case 3, 4 -> sickLeader();
      case 5, 6 -> {
        inflict("agent", busyAgent(), OF_AGENTS);
        recovers(45);
      }
      case 7, 8 -> pair();
      default -> forbiddenRestart();
    }
    takenBack();
  }

  private void troubleAll() {
    long restarts = job().counters().restarts();
    inflict("all", Ailments.EVERYBODY, OF_ALL);
    pass(40);
    Violation.unless(
        job().counters().restarts() == restarts
            || ailments.has(Ailments.EVERYBODY, Ailment.DEAD_LINKS, Ailment.BAD_MACHINE),
        "a trouble of all members restarts the job: %s",
        job().reason());
  }

  private void sickLeader() {
    long restarts = job().counters().restarts();
    boolean locked = world.chance(0.2);
    if (locked) {
      inflict("leader", cluster.leader().id, List.of(Ailment.HANGING_DISK));
    }
    inflict("leader", cluster.leader().id, locked ? List.of(Ailment.STUCK_THREAD) : OF_LEADERS);
    recovers(locked ? 30 : 20);
    Violation.unless(job().counters().restarts() == restarts, "a sick leader restarts the job");
  }

  /** Hanging uploads are only a suspicion, and a second one would exceed the excluded share. */
  private void pair() {
    List<Ailment> kinds = OF_AGENTS.stream().filter(one -> one != Ailment.HANGING_UPLOADS).toList();
    inflict("agent", busyAgent(), kinds);
    pass(world.random.nextInt(15));
    if (world.chance(0.5)) {
      inflict("leader", cluster.leader().id, OF_LEADERS);
    } else {
      inflict("agent", busyAgent(), kinds);
    }
    recovers(60);
  }

  private void forbiddenRestart() {
    long restarts = job().counters().restarts();
    set(Map.of(Setting.MAX_RESTARTS, 0L));
    inflict("agent", busyAgent(), List.of(Ailment.HANGING_DISK));
    simulation.advanceWhile(() -> job().counters().restarts() == restarts, 20 * SECOND);
    Violation.unless(
        job().counters().restarts() == restarts, "a suspicion ends a job that forbids restarts");
    set(Map.of(Setting.MAX_RESTARTS, 1_000L));
    recovers(10);
  }

  private void recovers(int seconds) {
    long deadline = world.micros() + seconds * SECOND;
    CheckpointId last = job().lastCheckpoint();
    while (!avoidsVictims() || job().newestCompleted().compareTo(last) <= 0) {
      Violation.unless(
          world.micros() < deadline,
          "the cluster has not gone around %s within %d s",
          victims,
          seconds);
      last = avoidsVictims() ? last : job().lastCheckpoint();
      step();
    }
  }

  /** A job may stay on an agent whose ailment it does not notice, such as unused links. */
  private boolean avoidsVictims() {
    return cluster.leader() != null
        && !ailments.has(cluster.leader().id, Ailment.values())
        && Slots.of(job()).stream()
            .noneMatch(place -> ailments.has(place.agent().value(), Ailment.SLOW_DISK));
  }

  private void takenBack() {
    List<AgentId> excluded = excluded();
    if (!excluded.isEmpty() && world.chance(0.3)) {
      cluster.leader().crash("in a drill");
      pass(35);
      Violation.unless(
          excluded.stream()
              .map(cluster.ledger().state()::agent)
              .allMatch(
                  agent ->
                      agent.isExcluded() && agent.exclusion(Exclusion.ALL_JOBS).relapses() == 0),
          "an agent is readmitted while it is sick");
    }
    ailments.healAll();
    long healed = world.micros();
    if (victims.get(Ailments.EVERYBODY) != Ailment.BAD_MACHINE) {
      pass(12);
    }
    while (!excluded().isEmpty()) {
      Violation.unless(
          world.micros() - healed < 60 * SECOND,
          "%s stay excluded although they are healthy",
          excluded());
      step();
    }
  }

  private void inflict(String role, String member, List<Ailment> choice) {
    Ailment ailment = choice.get(world.random.nextInt(choice.size()));
    world.count("gray: " + role + " with " + ailment);
    victims.merge(member, ailment, (old, next) -> old == Ailment.BAD_MACHINE ? next : old);
    ailments.inflict(member, ailment);
  }

  private void pass(int seconds) {
    for (long end = world.micros() + seconds * SECOND; world.micros() < end; ) {
      step();
    }
  }

  private void step() {
    int counted = job().budget().counted();
    simulation.advanceWhile(() -> job().budget().counted() == counted, 100 * World.MILLI);
    Violation.unless(
        job().budget().counted() <= counted || !job().reason().contains("is sick"),
        "an eviction uses up a restart");
    Violation.unless(
        victims.keySet().containsAll(ailments.abdicated),
        "a healthy member is blamed: %s",
        ailments.abdicated);
    for (AgentState agent : cluster.ledger().state().agents().values()) {
      Ailment ailment = victims.get(agent.id().value());
      Violation.unless(
          ailment != null || agent.exclusions().isEmpty(), "a healthy member is blamed: %s", agent);
      Violation.unless(
          ailment != Ailment.BAD_MACHINE || !agent.isExcluded(),
          "the failures of one job exclude %s for all",
          agent.id());
    }
  }

  private List<AgentId> excluded() {
    return cluster.ledger().state().agents().entries().values().stream()
        .filter(AgentState::isExcluded)
        .map(AgentState::id)
        .toList();
  }

  private String busyAgent() {
    List<Placement> places = job().attempt().placement();
    return places.get(world.random.nextInt(places.size())).agent().value();
  }

  private void set(Map<Setting, Long> values) {
    Event change =
        new JobEvent.SettingsChanged("gray-" + world.micros(), id, "ada", 0, new TreeMap<>(values));
    simulation.until(
        () -> {
          new People(cluster).propose(change);
          return job().policy().all().entrySet().containsAll(values.entrySet())
              ? ""
              : "other settings";
        });
  }

  private JobState job() {
    return cluster.ledger().state().existing(id);
  }
}
