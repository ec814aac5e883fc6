package io.cairn.coordinator.state;

import io.cairn.coordinator.codec.RequiredLevel;
import io.cairn.coordinator.protocol.AbortReason;
import io.cairn.coordinator.protocol.CheckpointKind;
import io.cairn.coordinator.protocol.snapshot.SegmentPath;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.protocol.value.Coded;
import io.cairn.coordinator.state.event.AgentEvent;
import io.cairn.coordinator.state.event.CheckpointEvent;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.event.HealthEvent;
import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.event.MemberEvent;
import io.cairn.coordinator.state.event.OldLogEvent;
import io.cairn.coordinator.state.member.Exclusion;
import io.cairn.coordinator.state.member.Symptom;
import io.cairn.coordinator.state.model.AgentKill;
import io.cairn.coordinator.state.model.AgentState;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobSpec;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.JobStatus;
import io.cairn.coordinator.state.model.OldLog;
import io.cairn.coordinator.state.model.UnfencedJobs;
import io.cairn.coordinator.state.setting.SalvageWait;
import io.cairn.coordinator.state.value.AgentId;
import io.cairn.coordinator.state.value.Incarnation;
import io.cairn.coordinator.state.value.JobId;
import io.cairn.coordinator.state.value.TaskPhase;
import io.cairn.protocol.FormatLevel;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the next event for a state: mostly what a healthy or failing cluster would do next,
 * partly a late, duplicate or foreign one. One per walk; owned by the walk's thread.
 */
final class RandomEvents {
  /** Three quarters of a usual walk. */
  static final int EVENTS_AT_FIRST_LEVEL = 1_500;

  private static final int REMEMBERED = 64;

  private final Random random;
  private final List<Event> past = new ArrayList<>();
  private int counter;

  private final int level;
  private boolean upgrades;
  private @Nullable FrequentMoves frequent;
  private int chosen;
  private boolean hasReported;

  /** Creates the events of a cluster that has the newest format level. */
  RandomEvents(long seed) {
    this(seed, FormatLevel.NEWEST);
  }

  /**
   * Creates the events of a cluster that has this format level for {@link #EVENTS_AT_FIRST_LEVEL}
   * events, and is raised afterwards. As in a real cluster, no event is above the present level.
   */
  RandomEvents(long seed, int level) {
    this.random = new Random(seed);
    this.level = level;
  }

  /** Makes users upgrade their jobs too. Upgrades hold many other commands back. */
  RandomEvents withUpgrades() {
    upgrades = true;
    return this;
  }

  /** Makes the jobs take frequent checkpoints. */
  RandomEvents withFrequentCheckpoints() {
    frequent = new FrequentMoves(random);
    return this;
  }

  /** Elapsed time before the event: mostly little, sometimes enough for a timeout. */
  long elapsed() {
    if (hasReported) {
      return 0;
    }
    return chance(3) ? 4_000 : random.nextInt(40);
  }

  Event next(ClusterState state) {
    hasReported =
        !hasReported
            && chosen % 400 == 399
            && state.hasLevel(FormatLevel.NEWEST)
            && state.agents().size() > 0;
    if (hasReported) {
      return unfencedSinks(state);
    }
    Event event = choose(state);
    while (!isAllowed(state, event)) {
      event = choose(state);
    }
    chosen++;
    if (past.size() < REMEMBERED) {
      past.add(event);
    } else {
      past.set(random.nextInt(REMEMBERED), event);
    }
    return event;
  }

  /** No other rule depends on this report, so it takes no time and draws no random number. */
  private Event unfencedSinks(ClusterState state) {
    AgentState agent = state.agents().values().iterator().next();
    UnfencedJobs jobs = new UnfencedJobs(List.of("job " + chosen), 30_000);
    return new AgentEvent.UnfencedSinksSeen(agent.id(), agent.incarnation(), jobs);
  }

  private static boolean isAllowed(ClusterState state, Event event) {
    return state.hasLevel(FormatLevel.NEWEST)
        || event instanceof MemberEvent.FormatRaised
        || state.hasLevel(RequiredLevel.of(event).level());
  }

  private Event choose(ClusterState state) {
    if (!state.isBootstrapped()) {
      return chance(50) ? new MemberEvent.Bootstrap("cluster-1") : agent(state);
    }
    if (!state.hasLevel(level)) {
      return new MemberEvent.FormatRaised(level);
    }
    if (state.agents().size() < 2 || chance(2)) {
      return agent(state);
    }
    if (!past.isEmpty() && chance(8)) {
      return past.get(random.nextInt(past.size()));
    }
    if (chosen >= EVENTS_AT_FIRST_LEVEL && chance(1)) {
      return new MemberEvent.FormatRaised(1 + random.nextInt(FormatLevel.NEWEST));
    }
    if (chance(6)) {
      return foreign();
    }
    List<JobState> live = new ArrayList<>();
    for (JobState job : state.jobs().values()) {
      if (!job.status().isEnded() || chance(10)) {
        live.add(job);
      }
    }
    if (live.isEmpty() || (live.size() < 3 && chance(2))) {
      return submit(state);
    }
    JobState job = live.get(random.nextInt(live.size()));
    Event event = about(state, job);
    return frequent == null ? event : frequent.instead(job, event);
  }

  private Event about(ClusterState state, JobState job) {
    OldLog old = state.oldLog();
    if (old != null && chance(70)) {
      return new OldLogMoves(random, state, "o" + counter++).next(old, job);
    }
    if (random.nextInt(2_000) == 0) {
      return new OldLogEvent.OldLogFound("the store has a newer checkpoint");
    }
    if (chance(2)) {
      return new ClusterMoves(random, state, "m" + counter++).next(job);
    }
    if (job.status().isEnded() && chance(5)) {
      CheckpointId which = chance(50) ? CheckpointId.NONE : job.newestCompleted();
      return new CheckpointEvent.CheckpointsDeleted("d" + counter++, job.id(), which, chance(50));
    }
    if (job.status() == JobStatus.RESTARTING && chance(2)) {
      return counter++ % 2 == 0
          ? new JobEvent.JobHeld(job.id(), job.attemptNumber(), "3 agents ran out of memory")
          : killBy(job);
    }
    if (chance(1) && job.attempt() != null) {
      return ofHealth(job, job.attempt().placement().get(0).agent());
    }
    Event ofUpgrade = upgrades ? new UpgradeMoves(random).next(state, job, "u" + counter++) : null;
    if (ofUpgrade != null) {
      return ofUpgrade;
    }
    return random.nextInt(200) == 0
        ? lost(job)
        : new JobMoves(random, state, job, "r" + counter++).next();
  }

  private Event ofHealth(JobState job, AgentId agent) {
    long scope = chance(50) ? Exclusion.ALL_JOBS : job.id().value();
    return switch (random.nextInt(4)) {
      case 0 ->
          new HealthEvent.AgentExcluded(
              agent, scope, chance(50) ? Symptom.DISK : Symptom.LINKS, "it fails");
      case 1 -> new HealthEvent.ExclusionServed(agent, scope);
      case 2 -> new HealthEvent.AgentReadmitted("h" + counter++, agent, "ada");
      default -> new HealthEvent.TasksEvicted(job.id(), job.attemptNumber(), agent, "it is sick");
    };
  }

  /** Some of what it needs, some of what it does not, or nothing. */
  private Event lost(JobState job) {
    List<SegmentPath> segments = new ArrayList<>();
    for (SegmentPath path : job.files().holders().keySet()) {
      if (chance(30)) {
        segments.add(path);
      }
    }
    if (chance(20)) {
      segments.add(Samples.segment(1, 1, "never-there"));
    }
    return new CheckpointEvent.FilesMissing(job.id(), segments);
  }

  private Event submit(ClusterState state) {
    String name = "job" + random.nextInt(4);
    JobSpec plain =
        switch (random.nextInt(3)) {
          case 0 -> name.equals("job3") ? Samples.apart(name, 2) : Samples.sourceOnly(name);
          case 1 -> Samples.pipeline(name, 1);
          default -> Samples.pipeline(name, 2);
        };
    JobSpec spec =
        chance(40) ? plain : Samples.spec(name, plain.graph(), RandomSettings.policy(random));
    String requestId = "s" + random.nextInt(200);
    if (chance(8)) {
      return new ClusterMoves(random, state, "e" + counter++).restore(spec);
    }
    Event from =
        chance(40) ? new SavepointMoves(random).submit(state, spec, "f" + counter++) : null;
    if (from == null && chance(30)) {
      return new ScaleMoves(random).submit(spec, "n" + counter++);
    }
    return from != null ? from : new JobEvent.SubmitJob(requestId, spec);
  }

  private Event agent(ClusterState state) {
    String name = "a" + (1 + random.nextInt(3));
    AgentState known = state.agent(new AgentId(name));
    if (known != null && chance(30)) {
      long shift = chance(20) ? random.nextInt(3) : 0;
      Incarnation lost = new Incarnation(known.incarnation().value() + shift);
      return new AgentEvent.AgentLost(known.id(), lost, salvage(), false);
    }
    if (known != null && chance(15)) {
      int request = random.nextInt(200);
      return request % (known.hasStopped() ? 2 : 8) == 0
          ? new AgentEvent.AgentRemoved("r" + request, known.id(), "ada")
          : new AgentEvent.AgentDraining(
              "d" + request, known.id(), chance(40), "ada", random.nextInt(3));
    }
    String nonce = known == null || chance(30) ? "n" + random.nextInt(8) : known.nonce();
    int slots = chance(5) ? 0 : 12;
    int port = chance(5) ? 0 : 4000;
    String pool = name.equals("a3") && nonce.equals("n0") ? ClusterMoves.POOL : "";
    return new AgentEvent.RegisterAgent(
        new AgentId(name), nonce, "127.0.0.1", port, slots, salvage(), "", pool);
  }

  private SalvageWait salvage() {
    return chance(30)
        ? SalvageWait.NONE
        : new SalvageWait(SalvageWait.MAX_MILLIS, chance(50) ? 0 : SalvageWait.MIN_MILLIS);
  }

  /** Nonsense of every kind: what the state does not know, in any state. */
  private Event foreign() {
    long job = 1L + random.nextInt(6);
    long attempt = random.nextInt(5);
    int task = random.nextInt(9) - 1;
    long checkpoint = random.nextInt(12);
    return switch (random.nextInt(11)) {
      case 0 ->
          Samples.status(
              job, attempt, task, Coded.of(TaskPhase.class, 1 + random.nextInt(6)), checkpoint);
      case 1 -> Samples.inlineAck(job, attempt, task, checkpoint);
      case 2 ->
          Samples.ack(
              job,
              attempt,
              task,
              checkpoint,
              List.of(Samples.segment(checkpoint, attempt, "x-" + task)));
      case 3 -> Samples.durable(job, checkpoint);
      case 4 -> Samples.committed(job, attempt, task, checkpoint);
      case 5 -> Samples.abort(job, checkpoint, Coded.of(AbortReason.class, 1 + random.nextInt(8)));
      case 6 ->
          new CheckpointEvent.FilesDeleted(
              new JobId(job),
              List.of(Samples.segment(checkpoint, attempt, "a-0")),
              List.of(new CheckpointId(checkpoint)));
      case 8 -> RandomSettings.change(random, new JobId(job), "c" + random.nextInt(50));
      case 9 -> Samples.abortByPerson(job, checkpoint, "p" + random.nextInt(50));
      case 7 -> Samples.start(job, attempt, checkpoint, 3, Scenario.PLACE);
      default ->
          Samples.request(
              job, Coded.of(CheckpointKind.class, 1 + random.nextInt(6)), "r" + random.nextInt(50));
    };
  }

  private boolean chance(int percent) {
    return random.nextInt(100) < percent;
  }

  private Event killBy(JobState job) {
    var suspect = new AgentKill.Suspect(job.id(), job.attemptNumber().value());
    return new AgentEvent.AgentKilled(
        new AgentKill(
            job.attempt().placement().get(0),
            AgentKill.Cause.HEAP,
            chance(50),
            "it was full",
            List.of(suspect)));
  }
}
