package io.cairn.agent.runtime;

import io.cairn.agent.task.KeyedTaskCode;
import io.cairn.agent.task.OperatorTaskCode;
import io.cairn.agent.task.SinkTaskCode;
import io.cairn.agent.task.SourceCode;
import io.cairn.agent.task.SourceReport;
import io.cairn.agent.task.SourceTime;
import io.cairn.agent.task.StoreContext;
import io.cairn.agent.task.TaskCode;
import io.cairn.agent.task.TaskIdentity;
import io.cairn.agent.task.TaskOutput;
import io.cairn.agent.task.exchange.KeyAddress;
import io.cairn.api.OperatorCode;
import io.cairn.storage.entries.OperatorStateNames;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Builds the code of one task of an operator chain, with a method for each kind of operator. */
final class TaskCodeFactory implements OperatorCode.Cases<TaskCodeFactory.Made> {
  /** The code of one task, with its output. */
  record Made(TaskCode code, TaskOutput<?> output) {}

  private final TaskChain tasks;
  private final TaskIdentity task;
  private final StoreContext context;
  private final OutputFactory factory;
  private final ChainServices services;
  private final Map<Integer, RetryingSinkCalls> sinkCalls;

  /**
   * Creates the factory. If the task is a sink, its queue of calls is added to {@code sinkCalls}.
   */
  TaskCodeFactory(
      TaskChain tasks,
      TaskIdentity task,
      StoreContext context,
      OutputFactory factory,
      ChainServices services,
      Map<Integer, RetryingSinkCalls> sinkCalls) {
    this.tasks = tasks;
    this.task = task;
    this.context = context;
    this.factory = factory;
    this.services = services;
    this.sinkCalls = sinkCalls;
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
      SourceTime.begin(
          context, code, factory.stepWithWatermarks().orElse(output), factory.watermarkStep());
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
            operator.code(), context, context.store().operatorState(), output, tasks.inbox()::wake),
        output);
  }

  @Override
  public <K, T, R> Made keyed(OperatorCode.OfKeyed<K, T, R> keyed) {
    TaskOutput<R> output = factory.create();
    KeyAddress<T, K> keys = new KeyAddress<>(keyed.keyBy(), task.plan().keyGroups());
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
    SinkTaskCode<T> code =
        new SinkTaskCode<>(
            () -> task.spec().inherited().instruct(sink.code().get()),
            context,
            context.store().operatorState(),
            task.spec().restoredCheckpoint(),
            checkpointId -> services.committed(task.task(), checkpointId),
            Optional.of(
                new SinkTaskCode.Spooling(
                    services.directories().spool(task.task()), sinkCalls(task))));
    code.guardBy(services.sinkGates()::guard);
    return new Made(code, factory.create());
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
