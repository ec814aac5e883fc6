package io.cairn.agent.runtime;

import io.cairn.agent.channel.InputChannel;
import io.cairn.agent.task.Backlog;
import io.cairn.agent.task.Chain;
import io.cairn.agent.task.ChainMachine;
import io.cairn.agent.task.NeighbourEdge;
import io.cairn.agent.task.Receiver;
import io.cairn.agent.task.RecordCode;
import io.cairn.agent.task.RestoredRecords;
import io.cairn.agent.task.StoreContext;
import io.cairn.agent.task.TaskCode;
import io.cairn.agent.task.TaskException;
import io.cairn.agent.task.TaskIdentity;
import io.cairn.agent.task.exchange.InFlightRecords;
import io.cairn.agent.task.exchange.RecordCopier;
import io.cairn.api.JobPlan;
import io.cairn.api.RecordTimestamp;
import io.cairn.storage.state.operator.OperatorStateStore;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Connects the code of a chain's tasks to their records. A record comes from a channel, from an
 * earlier task of the chain, or from the in-flight records of a restored checkpoint.
 *
 * <p>The unchecked casts are safe because {@link io.cairn.api.JobBuilder} only creates edges whose
 * serializer matches the record type at both ends.
 */
final class ChainReceivers {
  private final TaskChain tasks;
  private final Chain chain;
  private final JobPlan plan;

  /** The code of the tasks that have been built so far, by their position in the chain. */
  private final TaskCode[] codes;

  private final RecordTimestamp[] timestamps;

  ChainReceivers(TaskChain tasks, Chain chain) {
    this.tasks = tasks;
    this.chain = chain;
    this.plan = tasks.first().plan();
    this.codes = new TaskCode[tasks.tasks().size()];
    this.timestamps = new RecordTimestamp[codes.length];
  }

  /**
   * Adds the task at this position of the chain. Call it before any task that emits to it is built.
   */
  void add(int stage, TaskCode code, RecordTimestamp timestamp) {
    codes[stage] = code;
    timestamps[stage] = timestamp;
  }

  /** Returns the code of the first task, or null if it has not been added. */
  @Nullable TaskCode head() {
    return codes[0];
  }

  /** Returns the restored in-flight records, which the tasks must process before any others. */
  Backlog backlog(List<StoreContext> contexts) throws IOException, TaskException {
    Backlog backlog = new Backlog();
    for (int i = tasks.tasks().size() - 1; i >= 0; i--) {
      TaskIdentity task = tasks.tasks().get(i);
      OperatorStateStore state = contexts.get(i).store().operatorState();
      List<InFlightRecords> batches = InFlightRecords.of(state);
      RestoredRecords restored =
          new RestoredRecords(task, state.get(OperatorStateStore.IN_FLIGHT_SHARED) != null);
      int stage = i;
      try {
        restored
            .loss(batches)
            .ifPresent(work -> task.spec().inherited().lose(contexts.get(stage), work));
      } catch (RuntimeException e) { // The job's key function may throw too.
        throw new TaskException(task.task(), e);
      }
      for (InFlightRecords batch : batches) {
        restored
            .edgeOf(batch.origin())
            .ifPresent(edge -> queue(stage, batch, edge, restored, backlog));
      }
    }
    return backlog;
  }

  private <T> void queue(
      int stage,
      InFlightRecords batch,
      JobPlan.Edge<T> edge,
      RestoredRecords restored,
      Backlog backlog) {
    backlog.add(
        stage,
        batch,
        edge.serializer(),
        receiver(stage, edge),
        restored.filter(edge, batch.origin()));
  }

  /**
   * Returns the receiver for the records of an edge. If the operator needs timestamps, the receiver
   * first publishes the record's timestamp as the task's current one. It then calls the operator's
   * code.
   */
  private <T> Receiver<T> receiver(int stage, JobPlan.Edge<T> edge) {
    Receiver<T> code = code(stage, edge);
    if (edge.timestamp().isEmpty()) {
      return code;
    }
    ToLongFunction<? super T> timestampOf = edge.timestamp().get();
    RecordTimestamp timestamp = timestamps[stage];
    return record -> {
      timestamp.set(timestampOf.applyAsLong(record));
      code.record(record);
    };
  }

  @SuppressWarnings("unchecked")
  private <T> Receiver<T> code(int stage, JobPlan.Edge<T> edge) {
    JobPlan.Entry<T> entry = edge.entry();
    if (entry.isPlain()) {
      return (Receiver<T>) codes[stage];
    }
    RecordCode<Object> code = (RecordCode<Object>) codes[stage];
    return edge.isBroadcast()
        ? record -> code.recordOfAll(entry.as().apply(record))
        : record -> code.record(entry.as().apply(record));
  }

  /** Returns the channels from which the first task reads. */
  List<ChainMachine.Input<?>> inputs() {
    List<ChainMachine.Input<?>> inputs = new ArrayList<>();
    boolean staysAligned = plan.needsAlignedInput(tasks.first().operator());
    for (InputChannel channel : tasks.inputs()) {
      inputs.add(input(channel, edgeAt(channel.key().edge()), staysAligned));
    }
    return inputs;
  }

  private <T> ChainMachine.Input<T> input(
      InputChannel channel, JobPlan.Edge<T> edge, boolean staysAligned) {
    int number = edge.entry().input();
    InFlightRecords.Origin origin =
        new InFlightRecords.Origin(
            tasks.first().instance(),
            plan.nodes().get(edge.from()).id(),
            edge.serializer().schema(),
            number);
    ChainMachine.Role role =
        new ChainMachine.Role(
            number == 1, edge.isBroadcast(), edge.entry().aheadMillis(), staysAligned);
    return new ChainMachine.Input<>(channel, edge.serializer(), receiver(0, edge), origin, role);
  }

  /** Returns those receivers of the edge that run in this chain. */
  <T> List<NeighbourEdge<T>> neighbours(JobPlan.Edge<T> edge) {
    List<NeighbourEdge<T>> neighbours = new ArrayList<>();
    for (int stage = 1; stage < tasks.tasks().size(); stage++) {
      TaskIdentity next = tasks.tasks().get(stage);
      if (next.operator() == edge.to()) {
        neighbours.add(
            new NeighbourEdge<>(
                next.task(),
                stage,
                receiver(stage, edge),
                new RecordCopier<>(edge.serializer(), plan.recordsNeverChange()),
                chain));
      }
    }
    return neighbours;
  }

  @SuppressWarnings("unchecked")
  private <T> JobPlan.Edge<T> edgeAt(int index) {
    return (JobPlan.Edge<T>) plan.edges().get(index);
  }
}
