package io.cairn.flink.adapter.control;

import io.cairn.flink.adapter.control.Message.Kind;
import io.cairn.flink.adapter.plan.ChainedOperator;
import io.cairn.flink.adapter.plan.Plan;
import io.cairn.flink.adapter.version.FlinkApi;
import java.io.IOException;
import java.io.Serializable;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.flink.api.common.accumulators.Accumulator;
import org.apache.flink.api.common.accumulators.AccumulatorHelper;
import org.apache.flink.runtime.jobgraph.OperatorID;
import org.apache.flink.runtime.operators.coordination.CoordinationRequest;
import org.apache.flink.runtime.operators.coordination.CoordinationResponse;
import org.apache.flink.streaming.api.operators.collect.CollectCoordinationRequest;
import org.apache.flink.util.FlinkException;
import org.apache.flink.util.InstantiationUtil;
import org.apache.flink.util.OptionalFailure;

/**
 * Answers the program that has submitted the job, and keeps the accumulators for it. Only the
 * control task's thread may use this class.
 */
final class ClientService {
  private final Plan plan;
  private final Coordinators coordinators;
  private final SubtaskSender outbox;
  private final ClassLoader loader;

  /** The newest serialized accumulators of each subtask, by vertex and subtask. */
  private final Map<List<Integer>, byte[]> accumulators = new LinkedHashMap<>();

  private final Map<OperatorID, Integer> collectPorts = new HashMap<>();

  /** The newest request for rows. A client asks again only when it has given up the last one. */
  private CompletableFuture<CoordinationResponse> rows = new CompletableFuture<>();

  private long rowRequests;

  ClientService(Plan plan, Coordinators coordinators, SubtaskSender outbox, ClassLoader loader) {
    this.plan = plan;
    this.coordinators = coordinators;
    this.outbox = outbox;
    this.loader = loader;
  }

  /** Returns the future of a serialized {@link Outcome}. */
  CompletableFuture<byte[]> answer(byte[] serialized) {
    CompletableFuture<? extends Serializable> answer;
    try {
      ClientRequest asked = InstantiationUtil.deserializeObject(serialized, loader);
      CoordinationRequest request = asked.request();
      answer =
          request == null
              ? CompletableFuture.completedFuture(new HashMap<>(merged()))
              : coordinate(asked.uid(), request);
    } catch (Exception e) {
      answer = CompletableFuture.failedFuture(e);
    }
    return answer.handle(
        (value, failure) -> failure == null ? Outcome.of(value) : Outcome.ofFailure(failure));
  }

  private CompletableFuture<CoordinationResponse> coordinate(
      String uid, CoordinationRequest request) throws FlinkException, IOException {
    OperatorID operator =
        plan.vertices().stream()
            .flatMap(vertex -> vertex.operators().stream())
            .filter(
                chained ->
                    chained.uid().equals(Optional.of(uid))
                        || chained.id().toHexString().equals(uid))
            .map(ChainedOperator::id)
            .findFirst()
            .orElseThrow(() -> new FlinkException("the job has no operator with the uid " + uid));
    if (!(request instanceof CollectCoordinationRequest)) {
      return coordinators.handleRequest(operator, request);
    }
    Integer port = collectPorts.get(operator);
    if (port == null) {
      throw FlinkApi.notListening(operator);
    }
    byte[] payload = InstantiationUtil.serializeObject(new CollectedRows.Request(port, request));
    rows.cancel(false);
    rows = new CompletableFuture<>();
    outbox.post(
        coordinators.get(operator).vertex(),
        0,
        Message.of(Kind.COLLECT_REQUEST, ++rowRequests, payload));
    return rows;
  }

  /** Notes where a sink of {@code collect()} listens. */
  void sinkListens(OperatorID operator, int port) {
    collectPorts.put(operator, port);
  }

  void rowsArrived(Message result) throws IOException, ClassNotFoundException {
    if (result.number() == rowRequests) {
      rows.complete(InstantiationUtil.deserializeObject(result.payload(), loader));
    }
  }

  void accumulatorsArrived(int vertex, int subtask, byte[] serialized) {
    accumulators.put(List.of(vertex, subtask), serialized);
  }

  /** Returns the job's result as a serialized {@link Outcome}. */
  byte[] result() {
    try {
      return Outcome.of(new HashMap<>(merged()));
    } catch (IOException | ClassNotFoundException | RuntimeException e) {
      return Outcome.ofFailure(e);
    }
  }

  private Map<String, OptionalFailure<Object>> merged() throws IOException, ClassNotFoundException {
    Map<String, OptionalFailure<Accumulator<?, ?>>> all = new HashMap<>();
    for (byte[] ofSubtask : accumulators.values()) {
      AccumulatorHelper.mergeInto(all, InstantiationUtil.deserializeObject(ofSubtask, loader));
    }
    Map<String, OptionalFailure<Object>> values = new HashMap<>();
    all.forEach(
        (name, one) ->
            values.put(
                name,
                one.isFailure()
                    ? OptionalFailure.ofFailure(one.getFailureCause())
                    : OptionalFailure.createFrom(() -> one.get().getLocalValue())));
    return values;
  }
}
