package io.cairn.coordinator.admin.commands;

import io.cairn.coordinator.http.Body;
import io.cairn.coordinator.http.Call;
import io.cairn.coordinator.http.JobLookup;
import io.cairn.coordinator.http.Limits;
import io.cairn.coordinator.http.ProblemException;
import io.cairn.coordinator.replication.ReplicatedState;
import io.cairn.coordinator.state.model.AgentState;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.ForgottenName;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.RestoreWish;
import io.cairn.coordinator.state.rules.restores.NameHistory;
import io.cairn.coordinator.state.value.AgentId;
import io.cairn.coordinator.state.value.Pools;
import io.cairn.coordinator.state.value.Text;
import io.cairn.process.security.Grant;
import io.cairn.process.security.Principal;
import io.cairn.process.security.Role;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/**
 * Keeps a caller whose {@link Grant} is limited to pools inside those pools. Everywhere else, the
 * caller is a viewer. This class is thread-safe.
 *
 * <p>The guard runs before every route, and finds the subject of a request in its path. A new route
 * below {@code jobs/JOB} or {@code agents/AGENT} is therefore checked without code of its own, and
 * so is a field {@code pool} in its body. Any other route that a viewer may not use is refused,
 * unless {@link #check} names it. Only uploads bypass the guard: a jar belongs to no pool.
 *
 * <p>A request that is forwarded is checked again by the leader.
 */
public final class PoolGuard {
  private final ReplicatedState replica;
  private final Executor readers;

  /** Creates a guard that works on {@code readers}, and on no thread of the replica. */
  public PoolGuard(ReplicatedState replica, Executor readers) {
    this.replica = replica;
    this.readers = readers;
  }

  /**
   * Checks the request of a limited caller who has the role that the route needs.
   *
   * @return whether the answer concerns only the caller's pools, so that it may quote records. The
   *     future fails with a {@link ProblemException} if the request is refused.
   */
  public CompletableFuture<Boolean> admit(Call call, Role needed) {
    if (needed == Role.VIEWER && !isBelow("jobs", call)) {
      return CompletableFuture.completedFuture(false); // These must work without a leader too.
    }
    // An old state might lack the job, or have it in its former pool.
    CompletableFuture<ClusterState> current =
        isQuery(call) && call.wantsStale()
            ? CompletableFuture.completedFuture(replica.state())
            : replica.readLinearizable();
    return current
        .orTimeout(Limits.consensus(replica).toMillis(), TimeUnit.MILLISECONDS)
        .thenApplyAsync(
            state -> {
              if (needed == Role.VIEWER) {
                return showsOwnJobsOnly(state, call);
              }
              check(state, call);
              return true;
            },
            readers);
  }

  private static boolean showsOwnJobsOnly(ClusterState state, Call call) {
    JobState job;
    try {
      job = JobLookup.asked(state, call);
    } catch (ProblemException unknown) {
      return false; // The route may still find a forgotten job in the timeline.
    }
    // These answers may come from the earlier jobs of the name.
    boolean wholeName = hasPart("savepoints", call) || hasPart("checkpoints", call);
    Grant grant = call.caller().principal().grant();
    return (wholeName ? NameHistory.jobs(state, job.spec().name()) : List.of(job))
            .stream().allMatch(each -> grant.covers(each.pool()))
        && poolOfName(state, job.spec().name()).stream().allMatch(grant::covers);
  }

  private static void check(ClusterState state, Call call) {
    if (isBelow("jobs", call)) {
      checkJob(state, call);
    } else if (isBelow("agents", call)) {
      checkAgent(state, call);
    } else {
      switch (call.method() + " " + String.join("/", call.segments())) {
        case "POST jobs", "POST checks" -> checkSubmission(state, call);
        case "POST plans" -> requireTarget(call, Body.of(call).text("pool").orElse(Pools.DEFAULT));
        case "POST libraries/missing" -> {}
        default ->
            throw forbidden(call, "this concerns the whole cluster; use a token without a limit");
      }
    }
    if (!isQuery(call)) {
      Body.of(call).text("pool").ifPresent(pool -> requireTarget(call, pool));
    }
  }

  private static void checkJob(ClusterState state, Call call) {
    String typed = call.segment(1);
    requireJob(
        state, call, isQuery(call) ? JobLookup.asked(state, call) : JobLookup.find(state, typed));
    // The name of a savepoint may lead to an earlier job. A stop names one that does not exist yet.
    Optional<String> savepoint = Optional.empty();
    if (hasPart("savepoints", call) && call.segments().size() > 3) {
      savepoint = Optional.of(call.segment(3));
    } else if (!isQuery(call) && !hasPart("stop", call)) {
      savepoint = Body.of(call).text("savepoint");
    }
    savepoint.ifPresent(
        name -> requireJob(state, call, JobLookup.withSavepoint(state, typed, name)));
  }

  private static void checkAgent(ClusterState state, Call call) {
    String id = call.segment(1);
    AgentState agent = AgentId.isOne(id) ? state.agent(new AgentId(id)) : null;
    if (agent == null) {
      throw ProblemException.of(404, "not-found", "no agent " + id);
    }
    require(call, "the agent " + id, agent.pool());
  }

  private static void checkSubmission(ClusterState state, Call call) {
    Submission wanted = JobCommands.checked(() -> Body.of(call).as(Submission.class));
    requireName(state, call, wanted.name());
    JobState last = state.jobNamed(wanted.name());
    // The check of an upgrade runs in the job's own pool, unless it names another.
    boolean upgrade = call.segment(0).equals("checks") && last != null && !last.status().isEnded();
    if (wanted.pool().isEmpty() && !upgrade) {
      requireTarget(call, Pools.DEFAULT);
    }
    RestoreRequest restore = wanted.restore();
    if (restore != null) {
      JobCommands.checked(() -> Optional.ofNullable(restore.find(state)))
          .map(RestoreWish::job)
          .ifPresent(source -> requireJob(state, call, state.existing(source)));
    }
  }

  /** An ended job needs its name too, because a restart or a rollback of it continues that name. */
  private static void requireJob(ClusterState state, Call call, JobState job) {
    require(call, job.spec().name() + " (" + job.id() + ")", job.pool());
    requireName(state, call, job.spec().name());
  }

  private static void requireName(ClusterState state, Call call, String name) {
    poolOfName(state, name).ifPresent(pool -> require(call, "the name " + name, pool));
  }

  /** Returns the pool of the name's last job, even if the cluster has forgotten that job. */
  private static Optional<String> poolOfName(ClusterState state, String name) {
    ForgottenName forgotten = state.names().get(name);
    return forgotten != null
        ? Optional.of(Pools.checked(forgotten.pool()))
        : Optional.ofNullable(state.jobNamed(name)).map(JobState::pool);
  }

  private static void require(Call call, String subject, String pool) {
    if (!call.caller().principal().grant().covers(pool)) {
      throw forbidden(
          call, subject + " belongs to the pool " + pool + "; use a token for that pool");
    }
  }

  private static void requireTarget(Call call, String pool) {
    if (!call.caller().principal().grant().covers(pool)) {
      throw forbidden(
          call,
          "the job would run in the pool "
              + Text.cut(pool, Text.MAX_NAME_LENGTH)
              + "; name your pool with --pool, or in the job file");
    }
  }

  private static ProblemException forbidden(Call call, String why) {
    Principal caller = call.caller().principal();
    List<String> pools = caller.grant().pools();
    return ProblemException.of(
        403,
        "forbidden",
        "%s is limited to the %s %s, and %s"
            .formatted(
                caller.name(),
                pools.size() == 1 ? "pool" : "pools",
                String.join(", ", pools),
                why));
  }

  private static boolean isQuery(Call call) {
    return call.method().equals("GET");
  }

  private static boolean isBelow(String collection, Call call) {
    return call.segments().size() > 1 && call.segment(0).equals(collection);
  }

  /** Returns whether the path continues with this segment after its job. */
  private static boolean hasPart(String part, Call call) {
    return call.segments().size() > 2 && call.segment(2).equals(part);
  }
}
