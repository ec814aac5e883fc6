package io.cairn.coordinator.admin.commands;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNullElse;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.cairn.coordinator.checkpoint.graph.OperatorNode;
import io.cairn.coordinator.checkpoint.state.ClusterState;
import io.cairn.coordinator.checkpoint.state.JobState;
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
import java.util.Map;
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
          return describe(job, id, request)
              .put("rate", request.rate())
              .put("forMillis", request.forMillis())
              .put("limit", request.limit());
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
          ObjectNode answer = describe(job, id, page.request()).put("next", page.next());
          ArrayNode entries = answer.putArray("entries");
          page.entries().forEach(entry -> fill(entries.addObject(), entry, page.request()));
          if (page.end() != Taps.End.NONE) {
            answer.put("ended", page.end().name()).put("reason", page.reason());
          }
          return answer;
        });
  }

  /** Ends a tap, if it still exists. */
  public CompletableFuture<Reply> close(Call call) {
    var unused = Body.of(call).empty();
    return onLeader(
        call,
        (state, job) -> {
          taps.close(job.id(), call.segment(3));
          return Map.of();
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

  private static ObjectNode describe(JobState job, String id, TapRequest request) {
    return JsonNodeFactory.instance
        .objectNode()
        .put("tap", id)
        .put("jobId", job.id().value())
        .put("job", job.spec().name())
        .put("operator", request.operator());
  }

  private static void fill(ObjectNode json, TapEntry entry, TapRequest request) {
    json.put("at", entry.atMillis());
    if (entry.kind() != TapEntry.Kind.NOTICE) {
      json.put("task", request.operator() + "/" + entry.instance());
    }
    if (!entry.sideOutput().isEmpty()) {
      json.put("sideOutput", entry.sideOutput());
    }
    entry.timestampMillis().ifPresent(millis -> json.put("timestamp", millis));
    switch (entry.kind()) {
      case JSON ->
          AgentJson.parse(entry.content())
              .ifPresentOrElse(
                  value -> json.set("value", value), () -> json.put("text", entry.content()));
      case TEXT -> json.put("text", entry.content());
      case CUT_TEXT -> json.put("text", entry.content()).put("cut", true);
      case TROUBLE -> json.put("trouble", entry.content());
      case NOTICE -> json.put("notice", entry.content());
    }
  }
}
