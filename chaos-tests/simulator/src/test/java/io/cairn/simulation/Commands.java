package io.cairn.simulation;

import io.cairn.coordinator.protocol.CheckpointKind;
import io.cairn.coordinator.state.event.AgentEvent;
import io.cairn.coordinator.state.event.CheckpointEvent;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.model.BadRecordOverride;
import io.cairn.coordinator.state.model.JobSpec;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.JobStatus;
import io.cairn.coordinator.state.model.RestoreWish;
import io.cairn.coordinator.state.model.StopMode;
import io.cairn.coordinator.state.setting.Setting;
import io.cairn.coordinator.state.value.AgentId;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The commands of users that concern the life of a job and of its name. Each goes to any job, also
 * to one that has ended or cannot take it now. Some come in the sequences in which users give them.
 */
final class Commands {
  private static final int KINDS = 26;

  private final Cluster cluster;
  private final World world;
  private final People people;
  private final Jobs jobs;
  private final Savepoints savepoints;
  private final Operations operations;
  private final Upgrades upgrades;
  private int requests;

  Commands(
      Cluster cluster,
      People people,
      Jobs jobs,
      Savepoints savepoints,
      Operations operations,
      Upgrades upgrades) {
    this.cluster = cluster;
    this.world = cluster.world();
    this.people = people;
    this.jobs = jobs;
    this.savepoints = savepoints;
    this.operations = operations;
    this.upgrades = upgrades;
  }

  /** Returns what many runs with these commands must reach, and these counts lack. */
  static List<String> missed(Map<String, Integer> counts) {
    return Stream.of(
            "job forgotten",
            "name remembered",
            "name dropped",
            "name continued",
            "name refused: its state was deleted",
            "name refused: its job was forgotten",
            "name continued with a savepoint as its newest state",
            "restore refused: it would repeat output",
            "refused: too many jobs",
            "refused: too many savepoints",
            "request forgotten",
            "all slots are owed",
            "job made smaller while it waits for slots",
            "rescale by autoscaler",
            "rescale by cairn",
            "job waits in the end, because it does not fit",
            "fault: agent gets SIGTERM",
            "fault: coordinator gets SIGTERM")
        .filter(what -> !counts.containsKey(what))
        .toList();
  }

  /** Gives one command. */
  void give() {
    JobState job = world.chance(0.7) ? jobs.anyUnended() : jobs.any();
    if (job == null) {
      return;
    }
    if (cluster.hasPools() && world.chance(0.3)) {
      people.propose(PoolMoves.any(cluster, job, request()));
      return;
    }
    switch (world.random.nextInt(KINDS)) {
      case 0, 1, 2, 3 -> operations.touch(job);
      case 4, 5, 6 -> operations.rescale(job);
      case 7, 8 -> savepoints.touch(job);
      case 9, 10 -> upgrades.touch(job);
      case 11, 12 -> submitAgain(jobs.anyEverSubmitted());
      case 13, 20 -> submitNew();
      case 21 -> restoreTwice();
      case 14 -> stopDeleteAndSubmit(job);
      case 15 -> saveRestartAndSubmit(job);
      case 16, 17 -> cancelAndSubmit(job);
      case 18, 19, 22, 23 -> switchScaling(job);
      default -> people.propose(rare(job));
    }
  }

  private Event rare(JobState job) {
    AgentId agent = new AgentId("a" + (1 + world.random.nextInt(cluster.agents().size())));
    return switch (world.random.nextInt(6)) {
      case 0 -> new JobEvent.StopJob(request(), job.id(), StopMode.CONTINUE, "", "ada");
      case 1 -> new JobEvent.StopJob(request(), job.id(), StopMode.DRAIN);
      case 2 -> new JobEvent.RestartJob(request(), job.id(), "ada", job.newestCompleted());
      case 3 -> new AgentEvent.AgentRemoved(request(), agent, "ada");
      case 4 -> new JobEvent.SubmitJob(request(), job.spec());
      default ->
          new JobEvent.BadRecordsOverridden(
              request(),
              job.id(),
              new BadRecordOverride("count", BadRecordOverride.Action.DEAD_LETTER, 5, "ada"));
    };
  }

  /** Continues a name, whether or not the cluster still knows its last job. */
  private void submitAgain(JobSpec spec) {
    // The check of event time does not allow the late records that follow a final watermark.
    JobState last = jobs.named(spec.name());
    boolean older = world.chance(0.15) && (last == null || !last.draining());
    RestoreWish wish = RestoreWish.continuing(List.of()).withOlder(older);
    people.propose(new JobEvent.SubmitJob(request(), operations.successor(spec), wish));
  }

  /** Submits a small job with a new name, which mostly runs only for a short time. */
  private void submitNew() {
    String name = "new" + ++requests;
    submitAgain(new Graph(1, 1).spec(name, jobs.policy(1 + world.random.nextInt(3))));
    if (world.chance(0.7)) {
      once(() -> jobs.named(name), Commands::hasCheckpoint, job -> jobs.stop(job, StopMode.CANCEL));
    }
  }

  private void restoreTwice() {
    operations.restore();
    once(
        () -> jobs.named(Operations.RESTORED),
        Commands::hasCheckpoint,
        job -> {
          jobs.stop(job, StopMode.CANCEL);
          operations.restore();
        });
  }

  private static boolean hasCheckpoint(JobState job) {
    return !job.newestCompleted().isNone();
  }

  private void stopDeleteAndSubmit(JobState job) {
    String name = "last-" + ++requests;
    savepoints.stop(job, name);
    once(
        job,
        now -> now.status().isEnded(),
        ended -> {
          people.propose(new CheckpointEvent.SavepointDeleted(request(), job.id(), name, "ada"));
          submitAgain(ended.spec());
        });
  }

  private void saveRestartAndSubmit(JobState job) {
    people.propose(
        new CheckpointEvent.CheckpointRequest(
            job.id(), CheckpointKind.SAVEPOINT, request(), false, "", "ada"));
    int before = Savepoints.kept(job).size();
    once(
        job,
        now -> Savepoints.kept(now).size() > before,
        saved -> {
          people.propose(new JobEvent.RestartJob(request(), job.id(), "ada"));
          once(
              saved,
              now ->
                  now.status() == JobStatus.RUNNING
                      && !now.attemptNumber().equals(saved.attemptNumber()),
              this::cancelAndSubmit);
        });
  }

  /** This is what a restart does for a job that has failed. */
  private void cancelAndSubmit(JobState job) {
    jobs.stop(job, StopMode.CANCEL);
    if (world.chance(0.7)) {
      once(
          job,
          now -> now.status().isEnded(),
          ended -> submitAgain(ended.spec().withPolicy(ended.policy())));
    }
  }

  /** The model follows a rescale only if it has no in-flight records; see {@link Operations}. */
  private void switchScaling(JobState job) {
    if (Operations.mayBeRescaled(job)) {
      SortedMap<Setting, Long> values = new TreeMap<>();
      values.put(Setting.MAX_PARALLELISM, world.chance(0.8) ? 2L : 0L);
      values.put(Setting.SCALING_INTERVAL_MILLIS, SimAutoscaler.MEASUREMENT_MILLIS);
      values.put(Setting.SCALE_DOWN_DELAY_MILLIS, 0L);
      values.put(Setting.SCALING_SPARE_AGENTS, world.chance(0.2) ? 1L : 0L);
      people.propose(new JobEvent.SettingsChanged(request(), job.id(), "ada", 0, values));
    }
  }

  /** Acts as soon as a job is in the expected state, unless the faults have ceased by then. */
  private void once(JobState job, Predicate<JobState> expected, Consumer<JobState> action) {
    once(() -> cluster.ledger().state().job(job.id()), expected, action);
  }

  private void once(
      Supplier<JobState> job, Predicate<JobState> expected, Consumer<JobState> action) {
    world.after(
        world.delay(5 * World.MILLI, 60 * World.MILLI),
        cluster.eternal(),
        () -> {
          JobState now = job.get();
          if (cluster.faults().isOver()) {
            return;
          }
          if (now != null && expected.test(now)) {
            action.accept(now);
          } else {
            once(job, expected, action);
          }
        });
  }

  private String request() {
    return "command-" + ++requests;
  }
}
