package io.cairn.agent.runtime;

import io.cairn.agent.channel.ChannelKey;
import io.cairn.agent.channel.InputChannel;
import io.cairn.agent.channel.OutputChannel;
import io.cairn.agent.task.Backlog;
import io.cairn.agent.task.Chain;
import io.cairn.agent.task.ChainMachine;
import io.cairn.agent.task.KeyedTaskCode;
import io.cairn.agent.task.Machine;
import io.cairn.agent.task.NeighbourEdge;
import io.cairn.agent.task.OperatorOutput;
import io.cairn.agent.task.OperatorTaskCode;
import io.cairn.agent.task.Receiver;
import io.cairn.agent.task.RecordCode;
import io.cairn.agent.task.RestoredRecords;
import io.cairn.agent.task.SideOutputs;
import io.cairn.agent.task.SinkTaskCode;
import io.cairn.agent.task.SourceCode;
import io.cairn.agent.task.SourceReport;
import io.cairn.agent.task.SourceTime;
import io.cairn.agent.task.StepEdge;
import io.cairn.agent.task.StoreContext;
import io.cairn.agent.task.Task;
import io.cairn.agent.task.TaskCode;
import io.cairn.agent.task.TaskException;
import io.cairn.agent.task.TaskIdentity;
import io.cairn.agent.task.TaskOutput;
import io.cairn.agent.task.bare.BareMachine;
import io.cairn.agent.task.exchange.ChainOutputs;
import io.cairn.agent.task.exchange.InFlightRecords;
import io.cairn.agent.task.exchange.KeyAddress;
import io.cairn.agent.task.exchange.OutputPort;
import io.cairn.agent.task.exchange.RecordCopier;
import io.cairn.api.JobPlan;
import io.cairn.api.OperatorCode;
import io.cairn.api.RecordTimestamp;
import io.cairn.storage.entries.OperatorStateNames;
import io.cairn.storage.state.KeyedStateStore;
import io.cairn.storage.state.OperatorStateStore;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Builds the {@link ChainMachine} of an operator chain, which is the state machine that runs the
 * user code of the chain's operators. For a bare operator, it builds a {@link BareMachine}.
 *
 * <p>The unchecked casts are safe because {@link io.cairn.api.JobBuilder} only creates edges whose
 * serializer matches the record type at both ends.
 */
final class MachineFactory {
  private final TaskChain tasks;
  private final ChainServices services;
  private final Chain chain;
  private final ChainOutputs outputs;
  private final List<OutputChannel> channels;
  private final JobPlan plan;

  /**
   * The output ports, keyed by the number of the sending task and then by the index of the edge. A
   * port wraps one output channel.
   */
  private final Map<Integer, Map<Integer, List<OutputPort>>> ports = new HashMap<>();

  /** The code of the tasks that have been built so far, by their position in the chain. */
  private final TaskCode[] codes;

  private final RecordTimestamp[] timestamps;

  private final List<StoreContext> contexts = new ArrayList<>();
  private final List<Snapshotter> snapshotters = new ArrayList<>();
  private final List<TaskMeters> meters = new ArrayList<>();
  private final List<LongSupplier> emitting = new ArrayList<>();
  private final TapPoints tapPoints = new TapPoints();
  private final Map<Integer, RetryingSinkCalls> sinkCalls = new TreeMap<>();

  MachineFactory(
      TaskChain tasks,
      ChainServices services,
      Chain chain,
      ChainOutputs outputs,
      List<OutputChannel> channels) {
    this.tasks = tasks;
    this.services = services;
    this.chain = chain;
    this.outputs = outputs;
    this.channels = channels;
    this.plan = tasks.first().plan();
    this.codes = new TaskCode[tasks.tasks().size()];
    this.timestamps = new RecordTimestamp[codes.length];
    for (int i = 0; i < channels.size(); i++) {
      int port = i;
      if (channels.get(i).key().lane() == ChannelKey.Lane.FORWARD) {
        channels.get(i).onCredit(() -> tasks.inbox().credited(port));
      }
    }
  }

  /** Returns the tasks' snapshotters, which must be closed before the state stores. */
  List<Snapshotter> snapshotters() {
    return snapshotters;
  }

  /** Returns the tasks' metrics, which must be closed after the tasks' code. */
  List<TaskMeters> meters() {
    return meters;
  }

  /** Returns the counters of the records that the tasks emit, in the order of the tasks. */
  List<LongSupplier> emitting() {
    return List.copyOf(emitting);
  }

  TapPoints tapPoints() {
    return tapPoints;
  }

  /** Returns the source at the head of the chain, or null if the chain reads from channels. */
  @Nullable SourceCode<?> source() {
    return codes[0] instanceof SourceCode<?> source ? source : null;
  }

  /** Returns each sink task's queue of calls to its external system, keyed by task number. */
  Map<Integer, RetryingSinkCalls> sinkCalls() {
    return sinkCalls;
  }

  /**
   * Builds the machine, without opening its user code.
   *
   * @param stores the state stores, in the order of the tasks
   */
  Machine create(List<KeyedStateStore> stores) throws IOException, TaskException {
    if (plan.isBare()) {
      return createBare(stores.get(0));
    }
    for (OutputChannel channel : channels) {
      ports
          .computeIfAbsent(channel.key().fromTask(), task -> new TreeMap<>())
          .computeIfAbsent(channel.key().edge(), edge -> new ArrayList<>())
          .add(outputs.open(channel));
    }
    List<Task> stages = new ArrayList<>();
    // Build from the last task to the first, because a task needs the code that it emits to.
    for (int i = tasks.tasks().size() - 1; i >= 0; i--) {
      TaskIdentity identity = tasks.tasks().get(i);
      StoreContext context = context(identity, stores.get(i));
      contexts.add(0, context);
      Snapshotter snapshotter = snapshotter(identity, context);
      Made made = identity.node().code().match(new FromCode(identity, context));
      if (made.code() instanceof SinkTaskCode<?> sink) {
        tapPoints.addSink(identity, sink, context.recordTimestamp());
      }
      codes[i] = made.code();
      timestamps[i] = context.recordTimestamp();
      emitting.add(0, made.output()::emitted);
      stages.add(
          0,
          new Task(
              identity.task(),
              made.code(),
              List.of(made.output()),
              context.store().operatorState(),
              snapshotter));
    }
    ChainMachine.Ends ends = new ChainMachine.Ends(backlog(stores), outputs);
    TaskCode first = codes[0];
    return first instanceof SourceCode<?> source
        ? ChainMachine.ofSource(stages, source, chain, ends)
        : ChainMachine.ofInputs(stages, inputs(), tasks.inbox()::aligning, chain, ends);
  }

  /** A bare operator may declare states at any time, so {@link #checkStates} does not cover it. */
  private Machine createBare(KeyedStateStore store) {
    TaskIdentity task = tasks.first();
    ChainInbox inbox = tasks.inbox();
    StoreContext context = context(task, store);
    BareMachine machine =
        new BareMachine(
            task,
            context,
            chain,
            new BareMachine.Wiring(
                tasks.inputs(),
                channels,
                outputs,
                inbox.replies(),
                inbox::wake,
                new OperatorThreads(inbox.credits(), caller(task)::isOwn)),
            new BareHost(task.task(), snapshotter(task, context), inbox, services));
    emitting.add(machine::emitted);
    tapPoints.addBare(task, machine);
    return machine;
  }

  private StoreContext context(TaskIdentity task, KeyedStateStore store) {
    TaskMeters metrics = new TaskMeters(services.metrics(), task);
    meters.add(metrics);
    return new StoreContext(task, store, services.hadoopSettings(), metrics);
  }

  private Snapshotter snapshotter(TaskIdentity task, StoreContext context) {
    Snapshotter snapshotter = new Snapshotter(task.task(), context, services);
    snapshotters.add(snapshotter);
    return snapshotter;
  }

  /**
   * Checks the restored states against those that the code has declared. Call this method after all
   * code has been opened, and before the first record.
   *
   * @return the warnings to log, one line each
   * @throws TaskException if a task would not find a state that it has restored
   */
  List<String> checkStates() throws TaskException {
    List<String> warnings = new ArrayList<>();
    for (int i = 0; i < contexts.size(); i++) {
      warnings.addAll(RestoredStates.check(tasks.tasks().get(i), contexts.get(i)));
    }
    return warnings;
  }

  private Backlog backlog(List<KeyedStateStore> stores) throws IOException, TaskException {
    Backlog backlog = new Backlog();
    for (int i = tasks.tasks().size() - 1; i >= 0; i--) {
      TaskIdentity task = tasks.tasks().get(i);
      OperatorStateStore state = stores.get(i).operatorState();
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
            .ifPresent(edge -> add(stage, batch, edge, restored, backlog));
      }
    }
    return backlog;
  }

  private <T> void add(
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

  private List<ChainMachine.Input<?>> inputs() {
    List<ChainMachine.Input<?>> inputs = new ArrayList<>();
    for (InputChannel channel : tasks.inputs()) {
      inputs.add(input(channel, edgeAt(channel.key().edge())));
    }
    return inputs;
  }

  private <T> ChainMachine.Input<T> input(InputChannel channel, JobPlan.Edge<T> edge) {
    int number = edge.entry().input();
    InFlightRecords.Origin origin =
        new InFlightRecords.Origin(
            tasks.first().instance(),
            plan.nodes().get(edge.from()).id(),
            edge.serializer().schema(),
            number);
    ChainMachine.Role role =
        new ChainMachine.Role(number == 1, edge.isBroadcast(), edge.entry().aheadMillis());
    return new ChainMachine.Input<>(channel, edge.serializer(), receiver(0, edge), origin, role);
  }

  /** The code of one task, with its output. */
  private record Made(TaskCode code, TaskOutput<?> output) {}

  private OutputFactory outputs(TaskIdentity task, StoreContext context) {
    Map<Integer, List<OutputPort>> byEdge = ports.getOrDefault(task.task(), Map.of());
    OutputFactory.Receivers receivers =
        new OutputFactory.Receivers() {
          @Override
          public Optional<List<OutputPort>> ports(int edge) {
            return Optional.ofNullable(byEdge.get(edge));
          }

          @Override
          public <T> List<NeighbourEdge<T>> neighbours(JobPlan.Edge<T> edge) {
            return MachineFactory.this.neighbours(edge);
          }
        };
    StepEdge.Owner owner =
        new StepEdge.Owner(
            task.task(), chain, context.recordTimestamp(), plan.recordsNeverChange());
    return new OutputFactory(
        task, receivers, owner, new SideOutputs(context), caller(task), tapPoints);
  }

  /**
   * Returns a check that verifies that a task's code emits records only on the chain's thread. That
   * is the same thread that builds the machine.
   */
  private OperatorOutput.Caller caller(TaskIdentity task) {
    Thread own = Thread.currentThread();
    return new OperatorOutput.Caller() {
      @Override
      public boolean isOwn() {
        return Thread.currentThread() == own;
      }

      @Override
      public void misused(IllegalStateException why) {
        services.failures().accept(TaskFailure.of(task.task(), why, false));
      }
    };
  }

  /** Returns those receivers of the edge that run in this chain. */
  private <T> List<NeighbourEdge<T>> neighbours(JobPlan.Edge<T> edge) {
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

  /** Builds the code of one task, with a method for each kind of operator. */
  private final class FromCode implements OperatorCode.Cases<Made> {
    private final TaskIdentity task;
    private final StoreContext context;
    private final OutputFactory factory;

    FromCode(TaskIdentity task, StoreContext context) {
      this.task = task;
      this.context = context;
      this.factory = outputs(task, context);
    }

    @Override
    public <T> Made source(OperatorCode.OfSource<T> source) {
      TaskOutput<T> output = factory.create();
      SourceReport report =
          new SourceReport() {
            @Override
            public void endOfInput() {
              services.listener().endOfInput(task.task());
            }

            @Override
            public void barrierTaken(long checkpointId) {
              services.listener().barrierTaken(task.task(), checkpointId);
            }
          };
      SourceCode<T> code =
          new SourceCode<>(source.code(), context, context.store().operatorState(), output, report);
      try {
        SourceTime.begin(context, code, factory.stepWithWatermarks().orElse(output));
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
      return new Made(code, output);
    }

    @Override
    public <T, R> Made operator(OperatorCode.OfOperator<T, R> operator) {
      TaskOutput<R> output = factory.create();
      return new Made(
          new OperatorTaskCode<>(
              operator.code(),
              context,
              context.store().operatorState(),
              output,
              tasks.inbox()::wake),
          output);
    }

    @Override
    public <K, T, R> Made keyed(OperatorCode.OfKeyed<K, T, R> keyed) {
      TaskOutput<R> output = factory.create();
      KeyAddress<T, K> keys = new KeyAddress<>(keyed.keyBy(), plan.keyGroups());
      return new Made(new KeyedTaskCode<>(keyed.code(), keys, context, output), output);
    }

    @Override
    public <T> Made sink(OperatorCode.OfSink<T> sink) {
      if (task.spec().leavesTransactions()) {
        context.store().operatorState().remove(OperatorStateNames.PREPARED);
        // Also drop the output that was staged for the prepared transactions. The sink keeps that
        // output in keyed states. Each of them is described by a list state of the same name, which
        // is dropped too.
        for (String staged : List.copyOf(context.store().storedStates())) {
          context.store().drop(staged);
          context.store().operatorState().remove(OperatorStateNames.LIST + staged);
        }
      }
      return new Made(
          new SinkTaskCode<>(
              () -> task.spec().inherited().instruct(sink.code().get()),
              context,
              context.store().operatorState(),
              task.spec().restoredCheckpoint(),
              checkpointId -> services.listener().committed(task.task(), checkpointId),
              Optional.of(
                  new SinkTaskCode.Spooling(
                      services.directories().spool(task.task()), sinkCalls(task)))),
          factory.create());
    }

    @Override
    public Made bare(OperatorCode.OfBare bare) {
      throw new IllegalStateException("a bare operator is never part of an operator chain");
    }

    private RetryingSinkCalls sinkCalls(TaskIdentity task) {
      RetryingSinkCalls made =
          new RetryingSinkCalls(
              task.shown(),
              thrown -> services.failures().accept(TaskFailure.of(task.task(), thrown, false)));
      sinkCalls.put(task.task(), made);
      return made;
    }
  }
}
