package io.cairn.coordinator.admin.commands;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.cairn.coordinator.cluster.LeaderRoute;
import io.cairn.coordinator.http.Body;
import io.cairn.coordinator.http.Body.OptionalField;
import io.cairn.coordinator.http.Call;
import io.cairn.coordinator.http.JobLookup;
import io.cairn.coordinator.http.ProblemException;
import io.cairn.coordinator.http.Reply;
import io.cairn.coordinator.inspection.KeyLookups;
import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.protocol.SavepointInfo;
import io.cairn.coordinator.protocol.snapshot.SnapshotHandle;
import io.cairn.coordinator.replication.ReplicatedState;
import io.cairn.coordinator.state.graph.JobGraph;
import io.cairn.coordinator.state.graph.OperatorNode;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.value.Text;
import io.cairn.coordinator.store.StorePaths;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The HTTP route that looks up one key in a checkpoint. The leader only names the snapshots, and an
 * agent reads them (see {@link KeyLookups}). The route is a POST, so that keys stay out of URLs.
 */
public final class StateCommands {
  /** The longest wait for an answer. It leaves time to ask three agents in turn. */
  private static final Duration PATIENCE = Duration.ofSeconds(20);

  private static final int MAX_KEY_CHARS = 4_096;

  /** The most bytes of handles in a question, which is half of a frame of the session. */
  private static final long MAX_HANDLE_BYTES = 2 << 20;

  /** More than a handle takes besides its paths and its inline snapshot. */
  private static final int HANDLE_BYTES = 48;

  private static final int MAX_NAME_BYTES = 80;

  private final ReplicatedState replica;
  private final KeyLookups lookups;
  private final LeaderRoute route;
  private final Executor readers;

  private record Asked(
      String operator,
      String key,
      @OptionalField @Nullable Long checkpoint,
      @OptionalField String savepoint) {}

  /** Creates the route. Answers are parsed on {@code readers}, not on the sessions' thread. */
  public StateCommands(
      ReplicatedState replica, KeyLookups lookups, LeaderRoute route, Executor readers) {
    this.replica = replica;
    this.lookups = lookups;
    this.route = route;
    this.readers = readers;
  }

  /** Answers with every state of a key. */
  public CompletableFuture<Reply> lookUp(Call call) {
    Asked asked = Body.of(call).as(Asked.class);
    if (asked.key().length() > MAX_KEY_CHARS) {
      throw Body.wrong("key", "should have at most " + MAX_KEY_CHARS + " characters");
    }
    if (asked.checkpoint() != null && !asked.savepoint().isEmpty()) {
      throw Body.wrong("savepoint", "give either a checkpoint or a savepoint, not both");
    }
    return route.workOnLeader(call, term -> ask(call.segment(1), asked, true));
  }

  private CompletableFuture<Reply> ask(String typedJob, Asked asked, boolean mayRepeat) {
    JobState job = JobLookup.withSavepoint(replica.state(), typedJob, asked.savepoint());
    CheckpointState cut = choose(job, asked);
    String late = "no agent has answered in time; is an agent of this release registered?";
    return lookups
        .ask(question(job, cut, asked))
        .orElseThrow(
            () -> ProblemException.of(429, "overloaded", "too many look-ups wait; try again soon"))
        .completeOnTimeout(
            new KeyLookups.Answer("", "", late), PATIENCE.toMillis(), TimeUnit.MILLISECONDS)
        .thenComposeAsync(
            answer ->
                // A checkpoint may be deleted while it is read. A second try takes a newer one, or
                // says that the named one is gone.
                mayRepeat && !answer.failure().isEmpty() && !isRetained(job, cut)
                    ? ask(typedJob, asked, false)
                    : CompletableFuture.completedFuture(reply(job, cut, answer)),
            readers);
  }

  private boolean isRetained(JobState before, CheckpointState cut) {
    JobState job = replica.state().job(before.id());
    return job != null && job.completed().stream().anyMatch(each -> each.id().equals(cut.id()));
  }

  private static CheckpointState choose(JobState job, Asked asked) {
    List<CheckpointState> completed = job.completed();
    Long id = asked.checkpoint();
    for (int i = completed.size() - 1; i >= 0; i--) {
      CheckpointState each = completed.get(i);
      if (id != null
          ? each.id().value() == id
          : asked.savepoint().isEmpty() || asked.savepoint().equals(savepointName(each))) {
        return each;
      }
    }
    String name = job.spec().name();
    if (!asked.savepoint().isEmpty()) {
      throw ProblemException.of(
          404,
          "no-such-savepoint",
          "%s has no completed savepoint '%s'"
              .formatted(name, Text.cut(asked.savepoint(), MAX_NAME_BYTES)));
    }
    throw ProblemException.of(
        404,
        "no-such-checkpoint",
        completed.isEmpty()
            ? name + " retains no completed checkpoint; take one, and ask again"
            : "%s does not retain checkpoint %d; its newest is %d"
                .formatted(name, id, completed.get(completed.size() - 1).id().value()));
  }

  private static String savepointName(CheckpointState checkpoint) {
    SavepointInfo info = checkpoint.savepoint();
    return info == null ? "" : info.name();
  }

  /** Returns an operator of a graph. {@code owner} names the graph in the refusal. */
  static OperatorNode operator(JobGraph graph, String id, String owner) {
    OperatorNode operator = graph.operator(id);
    if (operator == null) {
      String known =
          graph.operators().stream().map(OperatorNode::id).collect(Collectors.joining(", "));
      throw Body.wrong(
          "operator",
          "%s has no operator '%s'; it has %s"
              .formatted(owner, Text.cut(id, MAX_NAME_BYTES), Text.reason(known)));
    }
    return operator;
  }

  private static KeyLookups.Question question(JobState job, CheckpointState cut, Asked asked) {
    JobGraph graph = job.graphOf(cut);
    OperatorNode operator = operator(graph, asked.operator(), "checkpoint " + cut.id().value());
    int first = graph.firstTask(operator.id());
    List<SnapshotHandle> handles = new ArrayList<>();
    long bytes = 0;
    for (int task = first; task < first + operator.parallelism(); task++) {
      // A completed checkpoint has the ack of every task.
      SnapshotHandle handle =
          Objects.requireNonNull(Objects.requireNonNull(cut.tasks().get(task)).handle());
      handles.add(handle.withIndexOnly());
      bytes += HANDLE_BYTES + handle.inline().size();
      bytes += handle.segment().map(path -> 2 * path.value().length()).orElse(0);
    }
    if (bytes > MAX_HANDLE_BYTES) {
      throw ProblemException.of(
          413,
          "too-large",
          operator.id() + " has too many snapshots to ask an agent; use 'cairn state get'");
    }
    String root =
        cut.savepoint() == null ? StorePaths.job(job.id()) : StorePaths.checkpoint(job.id(), cut);
    return new KeyLookups.Question(root, handles, graph.keyGroups(), operator.id(), asked.key());
  }

  private static Reply reply(JobState job, CheckpointState cut, KeyLookups.Answer answer) {
    if (!answer.refusal().isEmpty()) {
      throw ProblemException.of(400, "invalid", answer.refusal());
    }
    JsonNode found = AgentJson.parse(answer.json()).orElse(null);
    if (!(found instanceof ObjectNode state)) {
      String why = answer.failure().isEmpty() ? "the agent's answer is not JSON" : answer.failure();
      throw ProblemException.of(502, "look-up-failed", why);
    }
    ObjectNode json =
        JsonNodeFactory.instance
            .objectNode()
            .put("jobId", job.id().value())
            .put("job", job.spec().name())
            .put("checkpoint", cut.id().value())
            .put("requestedAt", cut.requestedWallMillis());
    if (cut.savepoint() != null) {
      json.put("savepoint", savepointName(cut));
    }
    state.properties().forEach(field -> json.putIfAbsent(field.getKey(), field.getValue()));
    return Reply.ok(json);
  }
}
