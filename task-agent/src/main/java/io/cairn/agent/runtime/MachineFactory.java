package io.cairn.agent.runtime;

import io.cairn.agent.channel.ChannelKey;
import io.cairn.agent.channel.OutputChannel;
import io.cairn.agent.task.Chain;
import io.cairn.agent.task.ChainMachine;
import io.cairn.agent.task.Machine;
import io.cairn.agent.task.NeighbourEdge;
import io.cairn.agent.task.OperatorOutput;
import io.cairn.agent.task.SideOutputs;
import io.cairn.agent.task.SinkTaskCode;
import io.cairn.agent.task.SourceCode;
import io.cairn.agent.task.StepEdge;
import io.cairn.agent.task.StoreContext;
import io.cairn.agent.task.Task;
import io.cairn.agent.task.TaskException;
import io.cairn.agent.task.TaskIdentity;
import io.cairn.agent.task.bare.BareMachine;
import io.cairn.agent.task.exchange.ChainOutputs;
import io.cairn.agent.task.exchange.OutputPort;
import io.cairn.api.JobPlan;
import io.cairn.storage.state.KeyedStateStore;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Builds the {@link ChainMachine} of an operator chain, which is the state machine that runs the
 * user code of the chain's operators. For a bare operator, it builds a {@link BareMachine}.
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

  private final ChainReceivers receivers;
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
    this.receivers = new ChainReceivers(tasks, chain);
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
    return receivers.head() instanceof SourceCode<?> source ? source : null;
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
      TaskCodeFactory.Made made =
          identity
              .node()
              .code()
              .match(
                  new TaskCodeFactory(
                      tasks, identity, context, outputs(identity, context), services, sinkCalls));
      if (made.code() instanceof SinkTaskCode<?> sink) {
        tapPoints.addSink(identity, sink, context.recordTimestamp());
      }
      receivers.add(i, made.code(), context.recordTimestamp());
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
    ChainMachine.Ends ends = new ChainMachine.Ends(receivers.backlog(contexts), outputs);
    return receivers.head() instanceof SourceCode<?> source
        ? ChainMachine.ofSource(stages, source, chain, ends)
        : ChainMachine.ofInputs(stages, receivers.inputs(), tasks.inbox()::aligning, chain, ends);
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

  private OutputFactory outputs(TaskIdentity task, StoreContext context) {
    Map<Integer, List<OutputPort>> byEdge = ports.getOrDefault(task.task(), Map.of());
    OutputFactory.Receivers targets =
        new OutputFactory.Receivers() {
          @Override
          public Optional<List<OutputPort>> ports(int edge) {
            return Optional.ofNullable(byEdge.get(edge));
          }

          @Override
          public <T> List<NeighbourEdge<T>> neighbours(JobPlan.Edge<T> edge) {
            return receivers.neighbours(edge);
          }
        };
    StepEdge.Owner owner =
        new StepEdge.Owner(
            task.task(), chain, context.recordTimestamp(), plan.recordsNeverChange());
    return new OutputFactory(
        task, targets, owner, new SideOutputs(context), caller(task), tapPoints);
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
}
