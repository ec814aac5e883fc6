package io.cairn.flink.adapter.task;

import io.cairn.api.bare.BareContext;
import io.cairn.api.bare.SinkGate;
import io.cairn.flink.adapter.plan.ChainedOperator;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.apache.flink.runtime.jobgraph.OperatorID;
import org.apache.flink.streaming.api.operators.StreamOperator;
import org.apache.flink.streaming.runtime.tasks.OperatorChain;
import org.apache.flink.streaming.runtime.tasks.StreamOperatorWrapper;
import org.apache.flink.streaming.runtime.tasks.StreamTaskActionExecutor;
import org.apache.flink.util.IOUtils;
import org.apache.flink.util.function.RunnableWithException;
import org.apache.flink.util.function.ThrowingConsumer;
import org.apache.flink.util.function.ThrowingRunnable;
import org.jspecify.annotations.Nullable;

/**
 * Puts the sinks of a chain that have no fencing behind a {@link SinkGate}.
 *
 * <p>A record passes the gate directly before its sink, so an operator that is stuck with a record
 * can be cut off from the sink. Everything else may reach any operator: mail, timers, snapshots and
 * notifications. Flink runs all of that through one executor, and this class is that executor.
 */
final class UnfencedSinks implements StreamTaskActionExecutor {

  private final Set<OperatorID> ids;
  private final StreamTaskActionExecutor lock;
  private final SinkGate gate;
  private final OpenSinks sinks = new OpenSinks();
  private boolean beginsChain;

  /** The sinks, from the creation of the chain until Flink closes them itself. */
  private final class OpenSinks implements SinkGate.Sinks {
    private volatile List<StreamOperatorWrapper<?, ?>> all = List.of();

    @Override
    public void close() throws Exception {
      IOUtils.closeAll(all.stream().<AutoCloseable>map(sink -> sink::close).toList());
    }

    @Override
    public void paused() {
      all.forEach(sink -> FlushTimers.hold(sink.getStreamOperator(), gate));
    }
  }

  private UnfencedSinks(Set<OperatorID> ids, StreamTaskActionExecutor lock, BareContext context) {
    this.ids = ids;
    this.lock = lock;
    this.gate = context.guardSinks(sinks);
  }

  /** Returns an executor that also passes the gate, or the given one if the chain needs none. */
  static StreamTaskActionExecutor around(StreamTaskActionExecutor lock, Wiring wiring) {
    Set<OperatorID> ids =
        wiring.vertex().operators().stream()
            .filter(wiring.plan()::lacksFencing)
            .map(ChainedOperator::id)
            .collect(Collectors.toSet());
    return ids.isEmpty() ? lock : new UnfencedSinks(ids, lock, wiring.context());
  }

  /** Leads the records of a new chain through the gate, before its operators are opened. */
  void watch(OperatorChain<?, ?> chain) throws ReflectiveOperationException {
    List<StreamOperatorWrapper<?, ?>> found = new ArrayList<>();
    for (StreamOperatorWrapper<?, ?> wrapper : chain.getAllOperators()) {
      if (isSink(wrapper.getStreamOperator())) {
        found.add(wrapper);
      }
      guardOutputs(wrapper.getStreamOperator());
    }
    guardOutputs(chain.getMainOperatorOutput());
    beginsChain = isSink(chain.getMainOperator());
    sinks.all = List.copyOf(found);
  }

  private boolean isSink(@Nullable Object part) {
    return part instanceof StreamOperator<?> operator && ids.contains(operator.getOperatorID());
  }

  /** Flink has no public way to step between two chained operators. */
  @SuppressWarnings("unchecked") // The field has this type for the records of its output.
  private void guardOutputs(@Nullable Object part) throws ReflectiveOperationException {
    for (Class<?> type = part == null ? null : part.getClass();
        type != null;
        type = type.getSuperclass()) {
      switch (type.getName().replaceFirst("^org\\.apache\\.flink\\.streaming\\..*\\.", "")) {
        case "AbstractStreamOperator", "AbstractStreamOperatorV2", "CountingOutput" ->
            guardOutputs(field(type, "output").get(part));
        case "BroadcastingOutputCollector" -> {
          for (Object output : (Object[]) field(type, "outputs").get(part)) {
            guardOutputs(output);
          }
        }
        case "ChainingOutput" -> {
          Field processor = field(type, "recordProcessor");
          if (isSink(field(type, "input").get(part)) && !(processor.get(part) instanceof Guarded)) {
            processor.set(
                part,
                new Guarded<>((ThrowingConsumer<Object, Exception>) processor.get(part), gate));
          }
        }
        default -> {}
      }
    }
  }

  private static Field field(Class<?> type, String name) throws NoSuchFieldException {
    Field field = type.getDeclaredField(name);
    field.setAccessible(true);
    return field;
  }

  private record Guarded<T>(ThrowingConsumer<T, Exception> sink, SinkGate gate)
      implements ThrowingConsumer<T, Exception> {
    @Override
    public void accept(T record) throws Exception {
      gate.enter();
      try {
        sink.accept(record);
      } finally {
        gate.exit();
      }
    }
  }

  /** Guards the records of the chain's first operator, if that is one of the sinks. */
  <T> ThrowingConsumer<T, Exception> guardHead(ThrowingConsumer<T, Exception> head) {
    return beginsChain ? new Guarded<>(head, gate) : head;
  }

  /** Lets Flink close all operators of a chain that has ended in the regular way. */
  void closeRegularly(RunnableWithException closing) throws Exception {
    passing(
        () -> {
          sinks.all = List.of();
          closing.run();
        });
    gate.closeSinks();
  }

  /**
   * Closes the operators of a chain that is aborted, but leaves the sinks to the gate.
   *
   * @param chain null if no operator is open
   */
  void abort(@Nullable OperatorChain<?, ?> chain) throws Exception {
    List<AutoCloseable> steps = new ArrayList<>();
    if (chain != null) {
      for (StreamOperatorWrapper<?, ?> wrapper : chain.getAllOperators()) {
        if (sinks.all.contains(wrapper)) {
          steps.add(gate::closeSinks);
        } else if (!wrapper.isClosed()) {
          steps.add(wrapper::close);
        }
      }
    }
    steps.add(gate::closeSinks);
    IOUtils.closeAll(steps);
  }

  private <E extends Throwable> void passing(ThrowingRunnable<E> action) throws E {
    gate.enter();
    try {
      action.run();
    } finally {
      gate.exit();
    }
  }

  /** A thread that only waits for the lock of a stuck source function is not behind the gate. */
  @Override
  public <E extends Throwable> void runThrowing(ThrowingRunnable<E> action) throws E {
    lock.<E>runThrowing(() -> passing(action));
  }

  @Override
  public void run(RunnableWithException action) throws Exception {
    runThrowing(action);
  }

  @Override
  public <R> R call(Callable<R> action) throws Exception {
    return lock.call(
        () -> {
          gate.enter();
          try {
            return action.call();
          } finally {
            gate.exit();
          }
        });
  }
}
