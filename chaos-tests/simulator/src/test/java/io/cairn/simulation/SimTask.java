package io.cairn.simulation;

import io.cairn.agent.task.OperatorTaskCode;
import io.cairn.agent.task.RecordCode;
import io.cairn.agent.task.SimulatedTime;
import io.cairn.agent.task.SinkTaskCode;
import io.cairn.agent.task.SourceCode;
import io.cairn.agent.task.SourceReport;
import io.cairn.agent.task.TaskCode;
import io.cairn.agent.task.TaskOutput;
import io.cairn.agent.task.TaskSnapshots;
import io.cairn.agent.task.exchange.Alignment;
import io.cairn.api.EventTime;
import io.cairn.api.Operator;
import io.cairn.api.Output;
import io.cairn.api.Poll;
import io.cairn.api.Sink;
import io.cairn.api.Source;
import io.cairn.api.TaskContext;
import io.cairn.protocol.v1.TaskPhase;
import io.cairn.storage.entries.OperatorStateNames;
import io.cairn.storage.state.operator.OperatorStateStore;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** One task: the user code of the simulated job, its state and its snapshots. */
final class SimTask implements TaskSnapshots {
  final int task;
  final OperatorStateStore state = new Store();
  private final SimAttempt attempt;
  private final World world;
  private final Position since;
  private final Map<Integer, Long> seen;
  private Position position;
  private Position prepared;
  private long emitted;
  private long time;
  private @Nullable TimeCheck check;

  SimTask(int task, SimAttempt attempt, SimRestore.Restored restored) {
    this.task = task;
    this.attempt = attempt;
    this.world = attempt.world();
    this.position = restored.state().position();
    this.since = restored.state().since();
    this.prepared = position;
    Flow flow = Flow.decode(restored.state().flow());
    this.emitted = flow.emitted();
    this.seen = new HashMap<>(flow.seen());
    this.time = flow.time();
    SimulatedTime.restore(flow.splitWatermarks(), state);
    if (!flow.inFlight().isEmpty()) {
      state.putList(
          OperatorStateNames.IN_FLIGHT, OperatorStateStore.Redistribution.UNION, flow.inFlight());
    }
    if (restored.state().ended()) {
      state.put(OperatorStateNames.ENDED, new byte[] {1});
    }
    if (!restored.lists().isEmpty()) {
      state.putList(
          OperatorStateNames.PREPARED, OperatorStateStore.Redistribution.UNION, restored.lists());
    }
  }

  /**
   * A source says everything on both outputs.
   *
   * @param first whether it is the first one of its chain
   */
  TaskCode code(List<TaskOutput<SimRecord>> outputs, boolean first) {
    TaskOutput<SimRecord> output = outputs.get(0);
    if (attempt.graph().isSource(task)) {
      SourceCode<SimRecord> code =
          new SourceCode<>(
              () -> new Reader(outputs.get(1)), context(), state, output, new Report());
      EventTime<SimRecord> rule = new EventTime<>(TimeCheck::timeOf, TimeCheck.LATENESS);
      SimulatedTime.begin(rule, state, code, output);
      return code;
    }
    check = new TimeCheck(code(output), attempt.graph(), task, first, time);
    return check;
  }

  private RecordCode<SimRecord> code(TaskOutput<SimRecord> output) {
    return attempt.graph().isSink(task)
        ? new SinkTaskCode<>(
            Writer::new,
            context(),
            state,
            attempt.restoredFrom(),
            checkpoint -> attempt.report(task, checkpoint))
        : new OperatorTaskCode<SimRecord, SimRecord>(Counter::new, context(), state, output);
  }

  private SimRecord next() {
    emitted++;
    return new SimRecord(task, emitted, position);
  }

  private void see(SimRecord record) {
    // A job that goes on from another one's cut may drop the state of some tasks: they start empty.
    // That may show only in a later attempt, if the first one ends before a record has come.
    boolean startsOver =
        (!seen.containsKey(record.from()) && (attempt.isOfAnotherJob() || attempt.wasDropped(task)))
            || (record.number() == 1
                && (attempt.isOfAnotherJob() || attempt.wasDropped(record.from())));
    long before = seen.getOrDefault(record.from(), 0L);
    Violation.unless(
        startsOver || record.number() == before + 1,
        "task %d reads record %d of task %d after record %d",
        task,
        record.number(),
        record.from(),
        before);
    attempt.reads(
        task,
        attempt
            .load()
            .work(record.number(), lane(), attempt.graph().lanes(), attempt.graph().isSink(task)));
    seen.put(record.from(), record.number());
    position = position.later(record.position());
  }

  private int lane() {
    return attempt.graph().instance(task);
  }

  /** It asks for nothing else; whom it stands for is the shipped rule. */
  private TaskContext context() {
    return (TaskContext)
        Proxy.newProxyInstance(
            SimTask.class.getClassLoader(),
            new Class<?>[] {TaskContext.class},
            (proxy, method, arguments) ->
                switch (method.getName()) {
                  case "instance" -> lane();
                  case "parallelism" -> attempt.graph().lanes();
                  case "standsFor" -> InvocationHandler.invokeDefault(proxy, method, arguments);
                  default -> throw new UnsupportedOperationException(method.getName());
                });
  }

  @Override
  public void reached(long checkpointId) {
    world.count("barrier TAKE");
  }

  @Override
  public void prepared() {}

  @Override
  public void begin(long checkpointId, Alignment alignment, CompletableFuture<Void> outside) {
    if (world.chance(attempt.faults().decline())) {
      world.count("fault: task declines");
      attempt.report(task, TaskPhase.TASK_PHASE_DECLINED, checkpointId);
      return;
    }
    List<byte[]> inFlight = state.getList(OperatorStateNames.IN_FLIGHT);
    if (inFlight != null) {
      world.count("in-flight records in a snapshot");
    }
    time = check == null ? time : check.reached();
    byte[] flow =
        new Flow(
                emitted,
                seen,
                inFlight == null ? List.of() : inFlight,
                SimulatedTime.kept(state),
                time)
            .encode();
    List<byte[]> lists = state.getList(OperatorStateNames.PREPARED);
    boolean ended = state.get(OperatorStateNames.ENDED) != null;
    attempt.snapshot(
        task,
        checkpointId,
        new Position.State(
            position, since, ended, flow, lists == null ? new byte[0] : lists.get(0)));
  }

  private final class Report implements SourceReport {
    @Override
    public void endOfInput() {
      attempt.report(task, TaskPhase.TASK_PHASE_END_OF_INPUT, 0);
    }

    @Override
    public void barrierTaken(long checkpointId) {
      attempt.report(task, TaskPhase.TASK_PHASE_STARTED, checkpointId);
    }
  }

  /** Reads a few records at a time, and says how far it is. */
  private final class Reader implements Source<SimRecord> {
    private final Output<SimRecord> other;
    private int left;

    Reader(Output<SimRecord> other) {
      this.other = other;
    }

    @Override
    public void open(TaskContext context) {}

    @Override
    public Poll poll(Output<SimRecord> out) throws Exception {
      for (int partition = 0; partition < 2; partition++) {
        if (attempt.graph().reads(task, partition)) {
          position = position.advanced(partition, 1 + world.random.nextInt(5));
        }
      }
      attempt.read(task, position);
      SimRecord record = next();
      out.emit(record);
      other.emit(record);
      Load load = attempt.load();
      attempt.reads(task, 0);
      if (!load.isBusy()) {
        return Poll.idle(Duration.ofHours(1));
      }
      left = left == 0 ? load.burst() : left;
      left--;
      return left > 0 ? Poll.more() : Poll.idleNanos(load.pause() * 1_000);
    }

    @Override
    public byte[] snapshot() {
      return new byte[0];
    }
  }

  private final class Counter implements Operator<SimRecord, SimRecord> {
    @Override
    public void process(SimRecord record, Output<SimRecord> out) throws Exception {
      see(record);
      out.emit(next());
    }
  }

  /** Writes nothing but where it got to. */
  private final class Writer implements Sink<SimRecord> {
    @Override
    public void open(TaskContext context) {}

    @Override
    public void restore(List<byte[]> named) {
      attempt.sinkRestores(lane());
      named.forEach(this::commit);
    }

    @Override
    public void write(SimRecord record) {
      see(record);
    }

    @Override
    public Optional<byte[]> prepare(long checkpointId) {
      Position.Output output =
          new Position.Output(
              checkpointId, lane(), attempt.graph().lanes(), since, prepared, position);
      prepared = position;
      attempt.prepared(output);
      return Optional.of(output.encode());
    }

    @Override
    public void commit(byte[] transaction) {
      attempt.commit(Position.Output.decode(transaction));
    }
  }

  private static final class Store implements OperatorStateStore {
    private final Map<String, byte[]> blobs = new HashMap<>();
    private final Map<String, List<byte[]>> lists = new HashMap<>();

    @Override
    public byte[] get(String name) {
      return blobs.get(name);
    }

    @Override
    public List<byte[]> getList(String name) {
      return lists.get(name);
    }

    @Override
    public void putList(String name, Redistribution redistribution, List<byte[]> elements) {
      lists.put(name, elements.stream().map(byte[]::clone).toList());
    }

    @Override
    public void put(String name, byte[] bytes) {
      blobs.put(name, bytes.clone());
    }

    @Override
    public void remove(String name) {
      blobs.remove(name);
      lists.remove(name);
    }

    @Override
    public Set<String> names() {
      return blobs.keySet();
    }
  }
}
