package io.cairn.coordinator.admin.views;

import io.cairn.admin.answer.AgentInfo;
import io.cairn.admin.answer.BadRecordRule;
import io.cairn.admin.answer.CheckpointInfo;
import io.cairn.admin.answer.Churn;
import io.cairn.admin.answer.ClusterInfo;
import io.cairn.admin.answer.JobCopyInfo;
import io.cairn.admin.answer.Listing;
import io.cairn.coordinator.alarm.ChurnCheck;
import io.cairn.coordinator.alarm.CopyStatus;
import io.cairn.coordinator.cluster.AgeWatch;
import io.cairn.coordinator.cluster.Cluster;
import io.cairn.coordinator.cluster.LeaderRoute;
import io.cairn.coordinator.http.Body;
import io.cairn.coordinator.http.Call;
import io.cairn.coordinator.http.EmbeddedList;
import io.cairn.coordinator.http.JobLookup;
import io.cairn.coordinator.http.Json;
import io.cairn.coordinator.http.Limits;
import io.cairn.coordinator.http.ProblemException;
import io.cairn.coordinator.http.Reply;
import io.cairn.coordinator.leader.LiveProgress;
import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.protocol.CheckpointStatus;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.replication.ReplicatedState;
import io.cairn.coordinator.state.graph.OperatorNode;
import io.cairn.coordinator.state.model.CheckpointDigest;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.Placement;
import io.cairn.coordinator.state.rules.restores.NameHistory;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Answers the HTTP queries about the replicated state. This class is thread-safe. */
public final class Reads {
  private static final int DEFAULT_ROWS = 20;

  /**
   * The wait for the leader's list of agents. With the read before it, it fits a client's timeout.
   */
  private static final long RELEASES_MILLIS = 1_000;

  private final ReplicatedState replica;
  private final Cluster cluster;
  private final AgeWatch ages;
  private final LiveProgress live;
  private final Executor readers;
  private final JsonCache kept = new JsonCache();

  /**
   * Creates an instance. Answers are built on the given executor, so that building them does not
   * delay the replica's own threads.
   */
  public Reads(Cluster cluster, LiveProgress live, Executor readers) {
    this.replica = cluster.replica();
    this.cluster = cluster;
    this.ages = cluster.ages();
    this.live = live;
    this.readers = readers;
  }

  public CompletableFuture<Reply> cluster(Call call) {
    return read(call, upToDate -> Reply.ok(clusterView()));
  }

  public CompletableFuture<Reply> agents(Call call) {
    return read(
        call,
        state ->
            Reply.ok(new Listing.Agents(agents(state, "with releases", live.releases().all()))));
  }

  /**
   * Lets the leader list the agents, because only it hears of their releases. If it does not answer
   * promptly, this coordinator's own list is used.
   */
  public CompletableFuture<Reply> agents(Call call, LeaderRoute leader) {
    if (call.wantsStale() || call.forwarded() || replica.leadership().isReady()) {
      return agents(call);
    }
    return agents(call)
        .thenCompose(
            own ->
                leader
                    .onLeader(call, term -> agents(call))
                    .handle((reply, failure) -> isOk(reply) ? reply : own)
                    .completeOnTimeout(own, RELEASES_MILLIS, TimeUnit.MILLISECONDS));
  }

  private List<AgentInfo> agents(ClusterState state, String what, Map<Placement, String> releases) {
    return new EmbeddedList<>(
        kept.of(ClusterJson.AGENTS, what, ClusterJson.AgentInputs.of(state, releases)));
  }

  public CompletableFuture<Reply> pools(Call call) {
    return read(call, state -> Reply.ok(new Listing.AllPools(PoolJson.of(state))));
  }

  public CompletableFuture<Reply> leaders(Call call) {
    int limit = limit(call);
    return read(call, state -> Reply.ok(LeadersJson.of(state, limit)));
  }

  public CompletableFuture<Reply> operations(Call call) {
    int limit = limit(call);
    return read(call, state -> Reply.ok(OperationJson.newest(state, limit)));
  }

  public CompletableFuture<Reply> operation(Call call) {
    long id = JobLookup.positive("operation", call.segment(1));
    return read(call, state -> Reply.ok(OperationJson.withId(state, id)));
  }

  /** Answers {@code GET /timeline}. */
  public CompletableFuture<Reply> timeline(Call call) {
    return read(call, TimelineJson.query(call.query()).andThen(Reply::ok));
  }

  public CompletableFuture<Reply> jobs(Call call) {
    return read(call, state -> Reply.ok(new Listing.Jobs(new EmbeddedList<>(jobs(state)))));
  }

  private List<Json> jobs(ClusterState state) {
    List<Json> rows = new ArrayList<>();
    for (JobState job : state.jobs().values()) {
      rows.add(kept.of(JobJson.VIEW, "row of " + job.id(), JobJson.Inputs.of(state, job, null)));
    }
    return rows;
  }

  /** Answers {@code GET /jobs/{job}} from what this coordinator knows. */
  public CompletableFuture<Reply> job(Call call) {
    return read(call, state -> job(call, state));
  }

  /**
   * Answers {@code GET /jobs/{job}} like {@link #job(Call)}, but lets the leader answer if the job
   * has standbys or is moving, because only the leader knows of those. If the leader gives no
   * answer, this coordinator's own answer is used.
   */
  public CompletableFuture<Reply> job(Call call, LeaderRoute leader) {
    return job(call)
        .thenCompose(
            own ->
                needsLeader(call)
                    ? leader
                        .onLeader(call, term -> job(call))
                        .handle((reply, failure) -> isOk(reply) ? reply : own)
                    : CompletableFuture.completedFuture(own));
  }

  private static boolean isOk(@Nullable Reply reply) {
    return reply != null && reply.status() == 200;
  }

  private boolean needsLeader(Call call) {
    if (call.wantsStale() || call.forwarded() || replica.leadership().isReady()) {
      return false;
    }
    ClusterState state = replica.state();
    return CopyStatus.concerns(state, JobLookup.asked(state, call));
  }

  private Reply job(Call call, ClusterState state) {
    JobState job = JobLookup.asked(state, call);
    Predicate<OperatorNode> shown = JobLookup.operators(call, job.spec().graph());
    JobJson.Inputs inputs = JobJson.detailed(state, job, shown, kept);
    if (CopyStatus.concerns(state, job)) {
      return Reply.ok(JobJson.of(inputs, copies(state, job, CopiesJson.MAX_LISTED)));
    }
    String what = job.id() + " with " + call.query().getOrDefault("operator", "");
    return Reply.ok(kept.of(JobJson.VIEW, what, inputs));
  }

  /**
   * Answers {@code GET /copies} with all jobs that have standbys or are moving. Each job lists only
   * its worst standby. This method must run on the leader.
   */
  public CompletableFuture<Reply> copies(Call call) {
    return read(
        call,
        state -> {
          List<JobCopyInfo> rows = new ArrayList<>();
          for (JobState job : state.jobs().values()) {
            if (CopyStatus.concerns(state, job)) {
              rows.add(copies(state, job, 1));
            }
          }
          return Reply.ok(new Listing.Copies(rows));
        });
  }

  private JobCopyInfo copies(ClusterState state, JobState job, int chains) {
    return CopiesJson.of(state, job, CopyStatus.of(state, job, live.copies()), chains);
  }

  public CompletableFuture<Reply> settings(Call call) {
    int limit = limit(call);
    return read(
        call, state -> Reply.ok(SettingsJson.of(state, JobLookup.asked(state, call), limit)));
  }

  public CompletableFuture<Reply> definition(Call call) {
    String version = call.query().get("version");
    return read(
        call,
        state -> {
          JobState job = JobLookup.asked(state, call);
          return Reply.ok(
              version == null
                  ? DefinitionJson.of(job, job.spec())
                  : DefinitionJson.of(job, JobLookup.positive("version", version)));
        });
  }

  public CompletableFuture<Reply> versions(Call call) {
    return read(call, state -> Reply.ok(VersionsJson.of(state, JobLookup.asked(state, call))));
  }

  public CompletableFuture<Reply> badRecords(Call call) {
    return read(call, state -> Reply.ok(badRecords(JobLookup.asked(state, call))));
  }

  /**
   * Returns a job's newest log lines. This method must run on the leader, because only the leader
   * receives these lines from the agents.
   */
  public CompletableFuture<Reply> logs(Call call) {
    int limit = limit(call);
    return read(
        call,
        state ->
            Reply.ok(
                new Listing.Logs(live.log().newest(JobLookup.asked(state, call).id(), limit))));
  }

  /** Returns the root of the blob store, or an empty string if it must not be shown. */
  public String blobStore() {
    return cluster.blobStore();
  }

  /** Lists the savepoints of one job, or those of all jobs with a name. */
  public CompletableFuture<Reply> savepoints(Call call) {
    String scope = call.query().get("scope");
    if (scope != null && !scope.equals("name")) {
      throw Body.wrong("scope", "should be 'name' or absent, but is '" + scope + "'");
    }
    return read(
        call,
        state -> {
          JobState job = JobLookup.asked(state, call);
          boolean all = scope != null || JobLookup.isName(call.segment(1), job);
          return Reply.ok(
              SavepointJson.of(
                  state, all ? NameHistory.jobs(state, job.spec().name()) : List.of(job)));
        });
  }

  public CompletableFuture<Reply> checkpoints(Call call) {
    int limit = limit(call);
    String only = call.query().get("only");
    if (only != null && !only.equals("aborted") && !only.equals("slowest")) {
      throw Body.wrong("only", "should be 'aborted', 'slowest' or absent, but is '" + only + "'");
    }
    return read(
        call,
        state -> {
          JobState job = JobLookup.asked(state, call);
          return Reply.ok(
              "slowest".equals(only)
                  ? CheckpointJson.slowest(job, limit)
                  : CheckpointJson.history(state, job, live, kept, limit, only != null));
        });
  }

  private static int limit(Call call) {
    String text = call.query().getOrDefault("limit", Integer.toString(DEFAULT_ROWS));
    return (int) Math.min(Limits.MAX_ROWS, JobLookup.positive("limit", text));
  }

  public CompletableFuture<Reply> checkpoint(Call call) {
    long id = JobLookup.positive("checkpoint", call.segment(3));
    return read(
        call,
        state -> {
          try {
            return checkpoint(state, call, id);
          } catch (ProblemException refused) {
            return Reply.ok(
                TimelineJson.checkpoint(state, call.segment(1), id)
                    .filter(found -> refused.problem().status() == 404)
                    .orElseThrow(() -> refused));
          }
        });
  }

  private Reply checkpoint(ClusterState state, Call call, long id) {
    JobState job = JobLookup.asked(state, call);
    CheckpointState checkpoint = job.checkpoint(new CheckpointId(id));
    Optional<CheckpointDigest> slow = job.timings().digestOf(new CheckpointId(id));
    if (slow.isPresent() && (checkpoint == null || checkpoint.acks() > checkpoint.tasks().size())) {
      return Reply.ok(DigestJson.of(job, slow.get()));
    }
    if (checkpoint == null) {
      throw ProblemException.of(
          404, "no-such-checkpoint", job.id() + " has no checkpoint " + id + " (any more)");
    }
    // The history drops the rows of the tasks before it drops the checkpoint.
    boolean bare =
        checkpoint.status() == CheckpointStatus.DISCARDED
            && checkpoint.savepoint() == null
            && checkpoint.acks() > checkpoint.tasks().size();
    Optional<CheckpointInfo> digest =
        bare
            ? TimelineJson.checkpoint(state, JobLookup.ID + job.id().value(), id)
            : Optional.empty();
    return digest.isPresent() ? Reply.ok(digest.get()) : checkpoint(state, job, checkpoint);
  }

  private Reply checkpoint(ClusterState state, JobState job, CheckpointState checkpoint) {
    CheckpointJson.Inputs inputs = CheckpointJson.Inputs.of(job, checkpoint, true);
    return Reply.ok(
        CheckpointJson.isSettled(checkpoint)
            ? kept.of(CheckpointJson.SETTLED, checkpoint.id() + " of " + job.id(), inputs)
            : CheckpointJson.of(inputs, state.elapsedMillis(), live));
  }

  /**
   * Returns the answer of {@code GET /cluster}. The log index in the answer must match the state
   * exactly, so that users can compare replicas. The loop therefore tries again if the index
   * changed while the state was read.
   */
  private ClusterInfo clusterView() {
    while (true) {
      long index = replica.appliedIndex();
      ClusterState state = replica.state();
      if (index == replica.appliedIndex()) {
        Churn churn = ChurnCheck.of(state, ages.of(state), replica.lateness());
        return ClusterJson.of(state, index, cluster, churn, agents(state, "", Map.of()));
      }
    }
  }

  private CompletableFuture<Reply> read(Call call, Function<ClusterState, Reply> view) {
    CompletableFuture<ClusterState> state =
        call.wantsStale()
            ? CompletableFuture.completedFuture(replica.state())
            : replica.readLinearizable();
    return state
        .orTimeout(Limits.consensus(replica).toMillis(), TimeUnit.MILLISECONDS)
        .thenApplyAsync(view, readers);
  }

  private static Listing.BadRecords badRecords(JobState job) {
    return new Listing.BadRecords(
        job.badRecords().stream()
            .map(
                one ->
                    new BadRecordRule(one.operator(), one.action().name(), one.limit(), one.who()))
            .toList());
  }
}
