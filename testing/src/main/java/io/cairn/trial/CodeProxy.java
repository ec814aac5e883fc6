package io.cairn.trial;

import io.cairn.api.KeyedContext;
import io.cairn.api.KeyedOperator;
import io.cairn.api.Operator;
import io.cairn.api.OperatorCode;
import io.cairn.api.Output;
import io.cairn.api.Poll;
import io.cairn.api.RecordTimestamp;
import io.cairn.api.Sink;
import io.cairn.api.Source;
import io.cairn.api.TaskContext;
import io.cairn.api.bare.BareContext;
import io.cairn.api.bare.BareOperator;
import io.cairn.api.outbox.IdempotentWriter;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A proxy between the runtime and the job's code in one task. It is used by a {@link JobTrial},
 * which tests a job under injected failures. The proxy counts the calls to the code, and lets the
 * trial kill the task at one of them. It also throttles sources, and shows the calls to the {@link
 * Probe probes} of the run.
 *
 * <p>The proxy implements the same sub-interfaces of the job API as the code does, because the
 * runtime checks for some of them with {@code instanceof}.
 */
final class CodeProxy implements InvocationHandler {
  /**
   * The methods at whose calls a task can be killed. The methods that are left out are {@code
   * close} and those that only return information.
   */
  private static final Set<String> KILLABLE =
      Set.of(
          "open",
          "restore",
          "poll",
          "process",
          "onTimer",
          "work",
          "endOfInput",
          "snapshot",
          "splits",
          "write",
          "prepare",
          "persist",
          "commit",
          "running",
          "receive",
          "receiveFeedback",
          "beforeBarrier",
          "completed");

  /** The budget of a throttled bare operator, which pauses after each such portion of work. */
  private static final int THROTTLED_BUDGET = 8;

  private static final Set<String> SNAPSHOTS = Set.of("snapshot", "splits");

  private final Object code;
  private final Watchers by;
  private final SourceThrottle throttle = new SourceThrottle();
  private volatile Probe.Task task;
  private volatile RecordTimestamp timestamp = new RecordTimestamp();

  /**
   * The parts of the trial that watch one operator.
   *
   * @param dropsWrites whether the records that are written to this sink are dropped
   */
  record Watchers(
      String operator, KillSwitch killSwitch, List<Probe> probes, boolean dropsWrites) {}

  private CodeProxy(Object code, Watchers by) {
    this.code = code;
    this.by = by;
    this.task = new Probe.Task(by.operator(), 0);
  }

  /** Returns the same code with a proxy around each instance of it. */
  static OperatorCode watch(OperatorCode code, Watchers by) {
    return code.match(
        new OperatorCode.Cases<OperatorCode>() {
          private <C> Supplier<C> watched(Supplier<? extends C> maker, Class<?> type) {
            return () -> watch(maker.get(), type, by);
          }

          @Override
          public <T> OperatorCode source(OperatorCode.OfSource<T> source) {
            return new OperatorCode.OfSource<T>(watched(source.code(), Source.class));
          }

          @Override
          public <T, R> OperatorCode operator(OperatorCode.OfOperator<T, R> one) {
            return new OperatorCode.OfOperator<T, R>(watched(one.code(), Operator.class));
          }

          @Override
          public <K, T, R> OperatorCode keyed(OperatorCode.OfKeyed<K, T, R> keyed) {
            return new OperatorCode.OfKeyed<K, T, R>(
                watched(keyed.code(), KeyedOperator.class), keyed.keyBy());
          }

          @Override
          public <T> OperatorCode sink(OperatorCode.OfSink<T> sink) {
            return new OperatorCode.OfSink<T>(watched(sink.code(), Sink.class));
          }

          @Override
          public OperatorCode bare(OperatorCode.OfBare bare) {
            return new OperatorCode.OfBare(
                watched(bare.code(), BareOperator.class), bare.maxParallelism(), bare.traits());
          }
        });
  }

  // the proxy implements the interface through which the runtime uses C
  @SuppressWarnings("unchecked")
  static <C> C watch(C code, Class<?> type, Watchers by) {
    Set<Class<?>> interfaces = new LinkedHashSet<>();
    for (Class<?> of = code.getClass(); of != null; of = of.getSuperclass()) {
      collect(of, type, interfaces);
    }
    if (code instanceof IdempotentWriter.Provider<?>) {
      // This sink may be the dead-letter sink. Other sinks then use this interface to write the
      // records that their own external systems refuse.
      interfaces.add(IdempotentWriter.Provider.class);
    }
    return (C)
        Proxy.newProxyInstance(
            type.getClassLoader(), interfaces.toArray(Class<?>[]::new), new CodeProxy(code, by));
  }

  private static void collect(Class<?> from, Class<?> type, Set<Class<?>> into) {
    for (Class<?> one : from.getInterfaces()) {
      if (type.isAssignableFrom(one) && one.getPackage() == type.getPackage()) {
        into.add(one);
      }
      collect(one, type, into);
    }
  }

  @Override
  public @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] arguments)
      throws Throwable {
    String name = method.getName();
    if (arguments != null && name.equals("open")) {
      opening(arguments);
    }
    if (name.equals("poll") && isPaused()) {
      LockSupport.parkNanos(SourceThrottle.PAUSE_NANOS);
      return Poll.more();
    }
    if (by.dropsWrites() && name.equals("write")) {
      return null;
    }
    if (!KILLABLE.contains(name)) {
      return call(code, method, arguments);
    }
    if (SNAPSHOTS.contains(name)) {
      throttle.checkpointTaken();
    }
    show(name, arguments);
    Kill.Call call = new Kill.Call(by.operator(), task.instance(), name);
    long number = by.killSwitch().before(call);
    if (name.equals("poll") && arguments != null) {
      arguments[0] = new OneRecordPerPoll<>((Output<?>) arguments[0]);
    }
    // A bare operator is only slowed down, because a checkpoint may depend on its work.
    boolean slowed =
        code instanceof BareOperator && name.equals("work") && by.killSwitch().isThrottled();
    if (slowed && arguments != null) {
      arguments[0] = Math.min(THROTTLED_BUDGET, (Integer) arguments[0]);
    }
    Object result = call(code, method, arguments);
    if (slowed && Boolean.TRUE.equals(result)) {
      LockSupport.parkNanos(SourceThrottle.PAUSE_NANOS);
    }
    if (name.equals("snapshot") && result instanceof byte[] bytes) {
      by.probes().forEach(probe -> probe.snapshotTaken(task, bytes));
    }
    by.killSwitch().after(call, number);
    return result;
  }

  /** Notes which task runs the code, and replaces its context with one that the probes watch. */
  private void opening(Object[] arguments) {
    TaskContext context =
        arguments[0] instanceof BareContext bare ? bare.task() : (TaskContext) arguments[0];
    task = new Probe.Task(by.operator(), context.instance());
    if (arguments[0] instanceof KeyedContext keyed) {
      timestamp = keyed.recordTimestamp();
      if (!by.probes().isEmpty()) {
        arguments[0] = probed(keyed);
      }
    }
  }

  private Object probed(KeyedContext context) {
    return Proxy.newProxyInstance(
        KeyedContext.class.getClassLoader(),
        new Class<?>[] {KeyedContext.class},
        (proxy, method, arguments) -> {
          Object[] given = arguments == null ? new Object[0] : arguments;
          if (method.getName().equals("map") && given[1] instanceof Class<?>) {
            // This comes back with the serializers of the classes, so that a probe sees the keys.
            return InvocationHandler.invokeDefault(proxy, method, given);
          }
          by.probes().forEach(probe -> probe.declaring(task, context, method.getName(), given));
          return call(context, method, given);
        });
  }

  private boolean isPaused() {
    return by.probes().stream().anyMatch(probe -> probe.pausesSource(task))
        || (by.killSwitch().isThrottled() && throttle.isThrottled());
  }

  /** Shows a call to the probes, and wraps its output so that they see the emitted records too. */
  private void show(String method, Object @Nullable [] arguments) {
    by.probes().forEach(probe -> probe.calling(task, method));
    if (arguments == null || by.probes().isEmpty()) {
      return;
    }
    int last = arguments.length - 1;
    if (method.equals("process")) {
      by.probes().forEach(probe -> probe.reading(task, arguments[last - 1], timestamp.get()));
    } else if (method.equals("onTimer")) {
      String timer = arguments[1] instanceof String named ? named : "";
      by.probes().forEach(probe -> probe.firing(task, timer, (Long) arguments[last - 1]));
    }
    if (arguments[last] instanceof Output<?> out) {
      arguments[last] = new ProbedOutput<>(out, task, by.probes());
    }
  }

  private static @Nullable Object call(Object target, Method method, Object @Nullable [] arguments)
      throws Throwable {
    try {
      return method.invoke(target, arguments);
    } catch (InvocationTargetException e) {
      throw e.getCause() == null ? e : e.getCause();
    }
  }
}
