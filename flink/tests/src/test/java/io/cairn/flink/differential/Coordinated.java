package io.cairn.flink.differential;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.apache.flink.runtime.jobgraph.OperatorID;
import org.apache.flink.runtime.operators.coordination.OperatorCoordinator;
import org.apache.flink.runtime.operators.coordination.OperatorEvent;
import org.apache.flink.runtime.operators.coordination.OperatorEventGateway;
import org.apache.flink.runtime.operators.coordination.OperatorEventHandler;
import org.apache.flink.runtime.state.StateSnapshotContext;
import org.apache.flink.streaming.api.operators.AbstractStreamOperator;
import org.apache.flink.streaming.api.operators.AbstractStreamOperatorFactory;
import org.apache.flink.streaming.api.operators.CoordinatedOperatorFactory;
import org.apache.flink.streaming.api.operators.OneInputStreamOperator;
import org.apache.flink.streaming.api.operators.OneInputStreamOperatorFactory;
import org.apache.flink.streaming.api.operators.StreamOperator;
import org.apache.flink.streaming.api.operators.StreamOperatorParameters;
import org.apache.flink.streaming.runtime.streamrecord.StreamRecord;

/**
 * An operator with a coordinator, which passes its records on. Both check the order of their events
 * against checkpoints, on which a table format such as Hudi relies for its commits.
 */
@SuppressWarnings("serial")
final class Coordinated extends AbstractStreamOperatorFactory<Long>
    implements OneInputStreamOperatorFactory<Long, Long>, CoordinatedOperatorFactory<Long> {
  static final String EARLIER_EVENT_PRECEDES =
      "an event from before the coordinator's snapshot precedes the subtask's";

  /** Handling a report takes this long, so that completions meet a coordinator that is busy. */
  private static final long HANDLING_MILLIS = 15;

  private final Evidence evidence;

  /** What a subtask sends in its snapshot. */
  private record Report(long checkpoint) implements OperatorEvent {}

  /**
   * A subtask says that it has opened or finished, and the coordinator confirms the former. Flink
   * fails a checkpoint if an event goes to a subtask that has ended.
   */
  private record Listening(boolean now) implements OperatorEvent {}

  /** What the coordinator sends just before or after its own snapshot. */
  private record Beside(long checkpoint, boolean after) implements OperatorEvent {}

  Coordinated(Evidence evidence) {
    this.evidence = evidence;
  }

  @Override
  @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"}) // the signature is Flink's
  public <T extends StreamOperator<Long>> T createStreamOperator(
      StreamOperatorParameters<Long> parameters) {
    return (T) new Subtask(parameters, evidence);
  }

  @Override
  @SuppressWarnings("rawtypes") // the signature is Flink's
  public Class<? extends StreamOperator> getStreamOperatorClass(ClassLoader loader) {
    return Subtask.class;
  }

  @Override
  public OperatorCoordinator.Provider getCoordinatorProvider(String name, OperatorID id) {
    return new Provider(id, evidence);
  }

  private static final class Subtask extends AbstractStreamOperator<Long>
      implements OneInputStreamOperator<Long, Long>, OperatorEventHandler {
    private final Evidence evidence;
    private final transient OperatorEventGateway coordinator;
    private final Set<OperatorEvent> events = new HashSet<>();
    private boolean finished;

    Subtask(StreamOperatorParameters<Long> parameters, Evidence evidence) {
      super(parameters);
      this.evidence = evidence;
      OperatorID id = parameters.getStreamConfig().getOperatorID();
      coordinator = parameters.getOperatorEventDispatcher().getOperatorEventGateway(id);
      parameters.getOperatorEventDispatcher().registerEventHandler(id, this);
    }

    @Override
    public void open() {
      coordinator.sendEventToCoordinator(new Listening(true));
    }

    @Override
    public void finish() {
      finished = true;
      coordinator.sendEventToCoordinator(new Listening(false));
    }

    @Override
    public void processElement(StreamRecord<Long> record) {
      output.collect(record);
    }

    @Override
    public void handleOperatorEvent(OperatorEvent event) {
      evidence.require(events.add(event), "an event arrives once");
    }

    @Override
    public void snapshotState(StateSnapshotContext context) throws InterruptedException {
      long id = context.getCheckpointId();
      evidence.require(
          events.contains(new Beside(id, false))
              || finished
              || !events.contains(new Listening(true)),
          EARLIER_EVENT_PRECEDES);
      evidence.require(
          !events.contains(new Beside(id, true)),
          "an event from after the coordinator's snapshot follows the subtask's");
      Thread.sleep(getRuntimeContext().getTaskInfo().getIndexOfThisSubtask() * HANDLING_MILLIS / 3);
      coordinator.sendEventToCoordinator(new Report(id));
    }
  }

  private record Provider(OperatorID getOperatorId, Evidence evidence)
      implements OperatorCoordinator.Provider {
    @Override
    public OperatorCoordinator create(OperatorCoordinator.Context context) {
      return new Coordinator(evidence);
    }
  }

  private static final class Coordinator implements OperatorCoordinator {
    private final Evidence evidence;
    private final Map<Integer, SubtaskGateway> subtasks = new HashMap<>();
    private final Set<Integer> listening = new HashSet<>();
    private boolean started;
    private long lastSnapshot;
    private long lastCompleted;

    Coordinator(Evidence evidence) {
      this.evidence = evidence;
    }

    @Override
    public void start() {
      started = true;
    }

    @Override
    public void executionAttemptReady(int subtask, int attempt, SubtaskGateway gateway) {
      evidence.require(started, "a coordinator starts before its subtasks");
      subtasks.put(subtask, gateway);
    }

    @Override
    public void handleEventFromOperator(int subtask, int attempt, OperatorEvent event)
        throws InterruptedException {
      if (event instanceof Listening said) {
        if (said.now() && listening.add(subtask)) {
          var unused = subtasks.get(subtask).sendEvent(event);
        } else {
          listening.remove(subtask);
        }
        return;
      }
      evidence.require(
          ((Report) event).checkpoint() > lastCompleted,
          "the events of a subtask's snapshot precede the checkpoint's completion");
      Thread.sleep(HANDLING_MILLIS);
    }

    @Override
    public void checkpointCoordinator(long id, CompletableFuture<byte[]> result) {
      evidence.require(id > lastSnapshot, "the ids of a coordinator's snapshots grow");
      lastSnapshot = id;
      sendToAll(new Beside(id, false));
      result.complete(new byte[0]);
      sendToAll(new Beside(id, true));
    }

    private void sendToAll(OperatorEvent event) {
      for (int subtask : listening) {
        var unused = subtasks.get(subtask).sendEvent(event);
      }
    }

    @Override
    public void notifyCheckpointComplete(long id) {
      evidence.require(id <= lastSnapshot, "a completion follows the coordinator's snapshot");
      evidence.require(id > lastCompleted, "a coordinator hears of completions in their order");
      lastCompleted = id;
    }

    @Override
    public void executionAttemptFailed(int subtask, int attempt, Throwable cause) {
      listening.remove(subtask);
    }

    @Override
    public void resetToCheckpoint(long id, byte[] state) {
      listening.clear();
    }

    @Override
    public void subtaskReset(int subtask, long id) {}

    @Override
    public void close() {}
  }
}
