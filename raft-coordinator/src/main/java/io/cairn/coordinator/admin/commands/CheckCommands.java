package io.cairn.coordinator.admin.commands;

import io.cairn.admin.answer.Accepted;
import io.cairn.admin.answer.CheckInfo;
import io.cairn.admin.answer.OperatorCheck;
import io.cairn.coordinator.cluster.LeaderRoute;
import io.cairn.coordinator.http.Body;
import io.cairn.coordinator.http.Call;
import io.cairn.coordinator.http.JobLookup;
import io.cairn.coordinator.http.ProblemException;
import io.cairn.coordinator.http.Reply;
import io.cairn.coordinator.leader.CodeChange;
import io.cairn.coordinator.leader.JobCheck;
import io.cairn.coordinator.leader.JobPlans;
import io.cairn.coordinator.replication.ReplicatedState;
import io.cairn.coordinator.state.StateMachine;
import io.cairn.coordinator.state.Step;
import io.cairn.coordinator.state.event.Batch;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.event.VersionEvent;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobSpec;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.Outcome;
import io.cairn.coordinator.state.model.PreviousVersion;
import io.cairn.coordinator.state.model.RestoreWish;
import io.cairn.coordinator.state.model.UpgradeRequest;
import io.cairn.coordinator.state.setting.Setting;
import io.cairn.coordinator.state.value.JobId;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * The HTTP route that checks whether a job could be submitted, or upgraded if a job of its name is
 * running. It changes nothing. The leader first applies the event to a copy of its state, and then
 * lets an agent try the job's code.
 */
public final class CheckCommands {
  /** The longest wait for an answer. It leaves time to ask two agents in turn. */
  private static final Duration PATIENCE = Duration.ofSeconds(95);

  /** How often an agent is asked. A running job may delete the checkpoint while it is read. */
  private static final int TRIES = 3;

  /** The names of the results, at the index of their number in check.proto. */
  private static final List<String> RESULTS = List.of("FAILED", "PASSED", "FAILED", "SKIPPED");

  private final ReplicatedState replica;
  private final JobPlans plans;
  private final LibraryCommands libraries;
  private final LeaderRoute route;

  public CheckCommands(
      ReplicatedState replica, JobPlans plans, LibraryCommands libraries, LeaderRoute route) {
    this.replica = replica;
    this.plans = plans;
    this.libraries = libraries;
    this.route = route;
  }

  /** Answers with the refusal that the real request would get, or with each operator's result. */
  public CompletableFuture<Reply> check(Call call, JobStarts starts) {
    Submission wanted = JobCommands.checked(() -> Body.of(call).as(Submission.class));
    JobSpec spec = FormatGate.forLevelOf(replica.state(), JobCommands.checked(wanted::spec));
    return route.workOnLeader(
        call,
        term ->
            libraries
                .resolve(spec.libraries())
                .thenCompose(found -> rehearse(wanted, spec.withLibraries(found), starts)));
  }

  private CompletableFuture<Reply> rehearse(Submission wanted, JobSpec spec, JobStarts starts) {
    ClusterState state = replica.state();
    JobState running = state.jobNamed(spec.name());
    RestoreRequest restore = wanted.restore();
    String requestId = UUID.randomUUID().toString();
    if (running == null || running.status().isEnded()) {
      RestoreWish wish = restore == null ? RestoreWish.continuing(List.of()) : restore.find(state);
      Set<Setting> named = CheckpointingCommands.settings("policy", wanted.policy()).keySet();
      return submission(state, new JobStarts.Wanted(requestId, spec, wish, named), starts);
    }
    UpgradeRequest request =
        JobCommands.checked(
            () ->
                new UpgradeRequest(
                    spec,
                    UpgradeCommands.dropped(restore),
                    new TreeMap<>(CheckpointingCommands.settings("policy", wanted.policy())),
                    UpgradeRequest.DEFAULT_TIMEOUT_MILLIS,
                    "check"));
    Event upgrade = new VersionEvent.UpgradeJob(requestId, running.id(), request);
    // A version for another pool is checked there, as if the job had moved already.
    String pool = wanted.pool().isEmpty() ? running.pool() : wanted.pool();
    return FormatGate.open(replica, upgrade)
        .thenCompose(
            level ->
                ask(
                    apply(inPool(replica.state(), running.id(), pool), upgrade),
                    spec.withPool(pool),
                    false,
                    () ->
                        JobCheck.of(
                            replica.state(),
                            running.id(),
                            spec.graph(),
                            request.dropped(),
                            restore != null && restore.returnsTo() > 0)));
  }

  /** Checks a previous version against the state of its cut, as {@link #check} does a new one. */
  public CompletableFuture<Reply> checkRollback(Call call) {
    long version = Body.of(call).as(UpgradeCommands.Rollback.class).version();
    return route.workOnLeader(
        call,
        term -> {
          ClusterState state = replica.state();
          JobState job = JobLookup.find(state, call.segment(1));
          String requestId = UUID.randomUUID().toString();
          Step step =
              apply(state, new VersionEvent.ReturnToCut(requestId, job.id(), version, "check"));
          JobState back = Objects.requireNonNullElse(step.next().jobNamed(job.spec().name()), job);
          PreviousVersion old = job.versions().history().version(version);
          List<String> lacking = old == null ? List.of() : List.copyOf(old.lacking());
          JobSpec spec = old == null ? back.spec() : old.spec();
          return ask(
              step,
              spec.withPool(job.pool()),
              true,
              () -> JobCheck.of(step.next(), back.id(), spec.graph(), lacking, false));
        });
  }

  private CompletableFuture<Reply> submission(
      ClusterState state, JobStarts.Wanted wanted, JobStarts starts) {
    String refusal = JobStarts.refusal(state, wanted);
    if (refusal != null) {
      return CompletableFuture.completedFuture(starts.refuse(refusal));
    }
    Step step = apply(state, wanted.event(state));
    if (!step.outcomes().get(0).isAccepted()) {
      return CompletableFuture.completedFuture(starts.refuse(step.outcomes().get(0)));
    }
    JobId id = new JobId(step.next().lastJob());
    JobSpec spec = wanted.spec();
    JobState started = step.next().existing(id);
    List<String> warnings = starts.withBill(wanted.warnings(state, started), started);
    return askAgent(
            spec,
            () ->
                JobCheck.of(
                    step.next(),
                    id,
                    spec.graph(),
                    List.of(),
                    CodeChange.isRollback(step.next().existing(id))),
            TRIES)
        .thenApply(answer -> reply(answer, warnings, false));
  }

  private static ClusterState inPool(ClusterState state, JobId id, String pool) {
    JobState job = state.job(id);
    return job == null ? state : state.with(job.withSchedule(job.schedule().withPool(pool)));
  }

  private static Step apply(ClusterState state, Event event) {
    return StateMachine.apply(state, new Batch(0, state.wallMillis(), List.of(event)));
  }

  private CompletableFuture<Reply> ask(
      Step rehearsal, JobSpec spec, boolean repeats, Supplier<JobCheck> check) {
    Outcome outcome = rehearsal.outcomes().get(0);
    return outcome instanceof Outcome.Accepted
        ? askAgent(spec, check, TRIES).thenApply(answer -> reply(answer, List.of(), repeats))
        : CompletableFuture.completedFuture(Command.reply(outcome, id -> new Accepted(0)));
  }

  private CompletableFuture<JobPlans.Answer> askAgent(
      JobSpec spec, Supplier<JobCheck> check, int tries) {
    return PlanCommands.await(plans.check(spec, check), spec.policy().pool(), PATIENCE)
        .thenCompose(
            answer ->
                answer.unreadableState().isEmpty() || tries == 1
                    ? CompletableFuture.completedFuture(answer)
                    : askAgent(spec, check, tries - 1));
  }

  /** Words an answer. {@code repeats} says whether the change commits output again. */
  private static Reply reply(JobPlans.Answer answer, List<String> warnings, boolean repeats) {
    if (!answer.refusal().isEmpty()) {
      throw ProblemException.of(400, "invalid-job", answer.refusal());
    }
    if (!answer.unreadableState().isEmpty()) {
      throw ProblemException.of(
          409,
          "conflict",
          "the job's state cannot be read for a check: " + answer.unreadableState());
    }
    if (answer.checks().isEmpty()) {
      throw ProblemException.of(
          409,
          "format-level",
          "an agent of an older release cannot check jobs; upgrade all agents");
    }
    return Reply.ok(
        new CheckInfo(answer.checks().stream().map(one -> json(one, repeats)).toList(), warnings));
  }

  private static OperatorCheck json(JobCheck.Result found, boolean repeats) {
    int result = found.result() > 0 && found.result() < RESULTS.size() ? found.result() : 0;
    return new OperatorCheck(
        found.operator(),
        RESULTS.get(result),
        found.detail(),
        found.findings().stream()
            .filter(one -> repeats || !one.kind().equals("REFUSES_REPEATS"))
            .map(one -> new OperatorCheck.Finding(one.kind(), one.text()))
            .toList());
  }
}
