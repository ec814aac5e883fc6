package io.cairn.trial;

import io.cairn.api.KeyedOperator;
import io.cairn.api.Operator;
import io.cairn.api.OperatorCode;
import io.cairn.api.Output;
import io.cairn.api.Poll;
import io.cairn.api.Sink;
import io.cairn.api.Source;
import io.cairn.api.TaskContext;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Stands in front of the code of one task: the runtime calls this, and it the code. It has every
 * interface of the job API that the code has, as the runtime looks for some of them.
 */
final class Watched implements InvocationHandler {
  /** What a failure can strike; the rest are questions, and the end. */
  private static final Set<String> STRUCK =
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
          "commit");

  private static final Set<String> CUTS = Set.of("snapshot", "splits");

  private final Object code;
  private final By by;
  private final Pace pace = new Pace();
  private volatile int instance;

  /** Who watches it. */
  record By(String operator, Moments moments, Samples samples) {}

  private Watched(Object code, By by) {
    this.code = code;
    this.by = by;
  }

  /** The same code, watched. */
  static OperatorCode watch(OperatorCode code, By by) {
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
        });
  }

  @SuppressWarnings("unchecked") // it has the interface of C that the runtime knows
  private static <C> C watch(C code, Class<?> type, By by) {
    Set<Class<?>> interfaces = new LinkedHashSet<>();
    for (Class<?> of = code.getClass(); of != null; of = of.getSuperclass()) {
      collect(of, type, interfaces);
    }
    return (C)
        Proxy.newProxyInstance(
            type.getClassLoader(), interfaces.toArray(Class<?>[]::new), new Watched(code, by));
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
      instance = ((TaskContext) arguments[0]).instance();
    }
    if (by.moments().isHeld() && name.equals("poll") && pace.isHeld()) {
      LockSupport.parkNanos(Pace.PAUSE_NANOS);
      return Poll.more();
    }
    if (!STRUCK.contains(name)) {
      return call(method, arguments);
    }
    if (CUTS.contains(name)) {
      pace.cut();
    }
    by.samples().see(by.operator(), name, arguments);
    Strike.Call call = new Strike.Call(by.operator(), instance, name);
    long number = by.moments().before(call);
    if (name.equals("poll") && arguments != null) {
      arguments[0] = new OneByOne<>((Output<?>) arguments[0]);
    }
    Object result = call(method, arguments);
    by.moments().after(call, number);
    return result;
  }

  private @Nullable Object call(Method method, Object @Nullable [] arguments) throws Throwable {
    try {
      return method.invoke(code, arguments);
    } catch (InvocationTargetException e) {
      throw e.getCause() == null ? e : e.getCause();
    }
  }
}
