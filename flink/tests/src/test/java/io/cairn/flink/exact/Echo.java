package io.cairn.flink.exact;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.flink.api.common.state.ListState;
import org.apache.flink.api.common.state.ListStateDescriptor;
import org.apache.flink.runtime.jobgraph.OperatorID;
import org.apache.flink.runtime.operators.coordination.OperatorCoordinator;
import org.apache.flink.runtime.operators.coordination.OperatorEvent;
import org.apache.flink.runtime.operators.coordination.OperatorEventGateway;
import org.apache.flink.runtime.operators.coordination.OperatorEventHandler;
import org.apache.flink.runtime.state.StateInitializationContext;
import org.apache.flink.runtime.state.StateSnapshotContext;
import org.apache.flink.streaming.api.operators.AbstractStreamOperator;
import org.apache.flink.streaming.api.operators.AbstractStreamOperatorFactory;
import org.apache.flink.streaming.api.operators.CoordinatedOperatorFactory;
import org.apache.flink.streaming.api.operators.OneInputStreamOperator;
import org.apache.flink.streaming.api.operators.OneInputStreamOperatorFactory;
import org.apache.flink.streaming.api.operators.StreamOperator;
import org.apache.flink.streaming.api.operators.StreamOperatorParameters;
import org.apache.flink.streaming.runtime.streamrecord.StreamRecord;
import org.jspecify.annotations.Nullable;

/**
 * An operator in the middle of a job that has an operator coordinator. It sends each number to that
 * coordinator, which returns it once; a subtask emits only the numbers that have come back.
 *
 * <p>As on Flink, an event to a coordinator is in no checkpoint. So each subtask keeps its
 * unanswered numbers in state, and sends them again after a restart. The coordinator's own state
 * has the numbers that it has answered. A number is therefore lost or repeated unless both states,
 * and the answers between them, belong to the same checkpoint.
 */
final class Echo extends AbstractStreamOperatorFactory<Long>
    implements OneInputStreamOperatorFactory<Long, Long>, CoordinatedOperatorFactory<Long> {
  /** The gate's counter of the coordinators that have started with state. */
  static final String RESTORED = "coordinator restored";

  /** The gate's counter of the checkpoints in which the coordinator has answered all numbers. */
  static final String ALL_ANSWERED = "all answered";

  private final String gate;

  Echo(String gate) {
    this.gate = gate;
  }

  private record Event(long number) implements OperatorEvent {}

  @Override
  @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"}) // the signature is Flink's
  public <T extends StreamOperator<Long>> T createStreamOperator(
      StreamOperatorParameters<Long> parameters) {
    OperatorID id = parameters.getStreamConfig().getOperatorID();
    var events = parameters.getOperatorEventDispatcher();
    Asking operator = new Asking(parameters, events.getOperatorEventGateway(id));
    events.registerEventHandler(id, operator);
    return (T) operator;
  }

  @Override
  public Class<Asking> getStreamOperatorClass(ClassLoader loader) {
    return Asking.class;
  }

  @Override
  public OperatorCoordinator.Provider getCoordinatorProvider(String name, OperatorID id) {
    return new Provider(id, gate);
  }

  private record Provider(OperatorID id, String gate) implements OperatorCoordinator.Provider {
    @Override
    public OperatorID getOperatorId() {
      return id;
    }

    @Override
    public OperatorCoordinator create(OperatorCoordinator.Context context) {
      return new Answering(Gate.named(gate));
    }
  }

  static final class Asking extends AbstractStreamOperator<Long>
      implements OneInputStreamOperator<Long, Long>, OperatorEventHandler {
    private final transient OperatorEventGateway coordinator;
    private final transient List<Long> unanswered = new ArrayList<>();
    private transient ListState<Long> stored;

    Asking(StreamOperatorParameters<Long> parameters, OperatorEventGateway coordinator) {
      // Flink 1.20, which runs this test too, has no constructor for this.
      processingTimeService = parameters.getProcessingTimeService();
      setup(parameters.getContainingTask(), parameters.getStreamConfig(), parameters.getOutput());
      this.coordinator = coordinator;
    }

    @Override
    public void initializeState(StateInitializationContext context) throws Exception {
      stored =
          context
              .getOperatorStateStore()
              .getListState(new ListStateDescriptor<>("unanswered", Long.class));
    }

    @Override
    public void open() throws Exception {
      stored.get().forEach(this::ask);
    }

    @Override
    public void processElement(StreamRecord<Long> record) {
      ask(record.getValue());
    }

    private void ask(Long number) {
      unanswered.add(number);
      coordinator.sendEventToCoordinator(new Event(number));
    }

    @Override
    public void handleOperatorEvent(OperatorEvent answer) {
      Long number = ((Event) answer).number();
      unanswered.remove(number);
      output.collect(new StreamRecord<>(number));
    }

    @Override
    public void snapshotState(StateSnapshotContext context) throws Exception {
      stored.update(unanswered);
    }
  }

  private static final class Answering implements OperatorCoordinator {
    private final Gate gate;
    private final Map<Integer, SubtaskGateway> subtasks = new HashMap<>();
    private final BitSet answered = new BitSet();

    Answering(Gate gate) {
      this.gate = gate;
    }

    @Override
    public void handleEventFromOperator(int subtask, int attempt, OperatorEvent event) {
      int number = (int) ((Event) event).number();
      if (!answered.get(number)) {
        answered.set(number);
        var unused = subtasks.get(subtask).sendEvent(event);
      }
    }

    @Override
    public void checkpointCoordinator(long checkpoint, CompletableFuture<byte[]> state) {
      state.complete(answered.toByteArray());
      if (answered.cardinality() == SameAsFlink.RECORDS) {
        gate.count(ALL_ANSWERED);
      }
    }

    @Override
    public void resetToCheckpoint(long checkpoint, byte @Nullable [] state) {
      answered.clear();
      if (state != null) {
        answered.or(BitSet.valueOf(state));
        gate.count(RESTORED);
      }
    }

    @Override
    public void executionAttemptReady(int subtask, int attempt, SubtaskGateway gateway) {
      subtasks.put(subtask, gateway);
    }

    @Override
    public void executionAttemptFailed(int subtask, int attempt, @Nullable Throwable reason) {}

    @Override
    public void subtaskReset(int subtask, long checkpoint) {}

    @Override
    public void notifyCheckpointComplete(long checkpoint) {}

    @Override
    public void start() {}

    @Override
    public void close() {}
  }
}
