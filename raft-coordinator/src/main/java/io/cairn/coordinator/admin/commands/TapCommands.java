package io.cairn.coordinator.admin.commands;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNullElse;

import com.fasterxml.jackson.databind.JsonNode;
import io.cairn.admin.answer.Accepted;
import io.cairn.admin.answer.TapInfo;
import io.cairn.admin.answer.TapPage;
import io.cairn.coordinator.cluster.LeaderRoute;
import io.cairn.coordinator.http.Body;
import io.cairn.coordinator.http.Body.OptionalField;
import io.cairn.coordinator.http.Call;
import io.cairn.coordinator.http.JobLookup;
import io.cairn.coordinator.http.ProblemException;
import io.cairn.coordinator.http.Reply;
import io.cairn.coordinator.inspection.TapEntry;
import io.cairn.coordinator.inspection.TapRequest;
import io.cairn.coordinator.inspection.Taps;
import io.cairn.coordinator.replication.ReplicatedState;
import io.cairn.coordinator.state.graph.OperatorNode;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobState;
import java.util.OptionalInt;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * The HTTP routes that open, read and close a tap. They run on the leader, and write nothing to the
 * Raft log. Each of them may be repeated without harm.
 */
public final class TapCommands {
  private static final int DEFAULT_RATE = 10;
  private static final long DEFAULT_MILLIS = 30_000;

  private final ReplicatedState replica;
  private final Taps taps;
  private final LeaderRoute route;

  private record Opening(
      String operator,
      @OptionalField @Nullable Integer instance,
      @OptionalField @Nullable Integer rate,
      @OptionalField @Nullable Long forMillis,
      @OptionalField @Nullable Integer limit) {}

  private record Reading(@OptionalField long after) {}

  public TapCommands(ReplicatedState replica, Taps taps, LeaderRoute route) {
    this.replica = replica;
    this.taps = taps;
    this.route = route;
  }

  /** Opens a tap, and answers with its id. */
  public CompletableFuture<Reply> open(Call call) {
    Body body = Body.of(call);
    Opening asked = body.as(Opening.class);
    String requestId = body.requestId();
    return onLeader(
        call,
        (state, job) -> {
          TapRequest request = request(job, asked);
          // The id is derived from the request, so that a repeated request opens no second tap.
          String name = call.caller().principal().name() + " " + requestId + " " + request;
          String id = UUID.nameUUIDFromBytes(name.getBytes(UTF_8)).toString();
          if (!taps.open(id, request, state)) {
            throw ProblemException.of(
                429,
                "limit",
                "a job can have %d taps, and a cluster %d; wait until another one has ended"
                    .formatted(Taps.MAX_IN_JOB, Taps.MAX_IN_CLUSTER));
          }
          return new TapInfo(
              id,
              job.id().value(),
              job.spec().name(),
              request.operator(),
              request.rate(),
              request.forMillis(),
              request.limit());
        });
  }

  /** Answers with the entries of a tap that the client has not confirmed yet. */
  public CompletableFuture<Reply> read(Call call) {
    long after = Body.of(call).as(Reading.class).after();
    String id = call.segment(3);
    return onLeader(
        call,
        (state, job) -> {
          Taps.Page page = taps.read(job.id(), id, after, state).orElseThrow(TapCommands::gone);
          boolean open = page.end() == Taps.End.NONE;
          return new TapPage(
              id,
              job.id().value(),
              job.spec().name(),
              page.request().operator(),
              page.next(),
              page.entries().stream().map(entry -> view(entry, page.request())).toList(),
              open ? null : page.end().name(),
              open ? null : page.reason());
        });
  }

  /** Ends a tap, if it still exists. */
  public CompletableFuture<Reply> close(Call call) {
    var unused = Body.of(call).empty();
    return onLeader(
        call,
        (state, job) -> {
          taps.close(job.id(), call.segment(3));
          return new Accepted(0);
        });
  }

  private CompletableFuture<Reply> onLeader(
      Call call, BiFunction<ClusterState, JobState, Object> answer) {
    return route.onLeader(
        call,
        term -> {
          ClusterState state = replica.state();
          JobState job = JobLookup.find(state, call.segment(1));
          return CompletableFuture.completedFuture(Reply.ok(answer.apply(state, job)));
        });
  }

  private static TapRequest request(JobState job, Opening asked) {
    OperatorNode operator = StateCommands.operator(job.spec().graph(), asked.operator(), "the job");
    Integer instance = asked.instance();
    if (instance != null && (instance < 0 || instance >= operator.parallelism())) {
      throw Body.wrong(
          "instance",
          "should be from 0 to " + (operator.parallelism() - 1) + ", but is " + instance);
    }
    if (job.status().isEnded()) {
      throw ProblemException.of(
          409, "conflict", job.spec().name() + " is " + job.status() + ", and emits no records");
    }
    try {
      return new TapRequest(
          job.id(),
          operator.id(),
          instance == null ? OptionalInt.empty() : OptionalInt.of(instance),
          requireNonNullElse(asked.rate(), DEFAULT_RATE),
          requireNonNullElse(asked.forMillis(), DEFAULT_MILLIS),
          requireNonNullElse(asked.limit(), TapRequest.MAX_LIMIT));
    } catch (IllegalArgumentException e) {
      throw ProblemException.of(400, "invalid-field", String.valueOf(e.getMessage()));
    }
  }

  private static ProblemException gone() {
    return ProblemException.of(
        404,
        "no-such-tap",
        "the tap is gone: the leader has changed, or nobody has read it for "
            + Taps.LEASE_SECONDS
            + " s; open a new one");
  }

  private static TapPage.Entry view(TapEntry entry, TapRequest request) {
    TapEntry.Kind kind = entry.kind();
    boolean notice = kind == TapEntry.Kind.NOTICE;
    boolean trouble = kind == TapEntry.Kind.TROUBLE;
    JsonNode value =
        kind == TapEntry.Kind.JSON ? AgentJson.parse(entry.content()).orElse(null) : null;
    return new TapPage.Entry(
        entry.atMillis(),
        notice ? null : request.operator() + "/" + entry.instance(),
        entry.sideOutput(),
        entry.timestampMillis().isPresent() ? entry.timestampMillis().getAsLong() : null,
        value,
        value != null || notice || trouble ? null : entry.content(),
        kind == TapEntry.Kind.CUT_TEXT,
        trouble ? entry.content() : null,
        notice ? entry.content() : null);
  }
}
