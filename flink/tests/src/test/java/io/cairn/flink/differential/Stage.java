package io.cairn.flink.differential;

import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import org.apache.flink.api.common.functions.FlatMapFunction;
import org.apache.flink.api.common.functions.RuntimeContext;
import org.apache.flink.api.common.state.ValueState;
import org.apache.flink.api.common.state.ValueStateDescriptor;
import org.apache.flink.api.common.typeinfo.Types;
import org.apache.flink.streaming.api.datastream.AsyncDataStream;
import org.apache.flink.streaming.api.datastream.DataStream;
import org.apache.flink.streaming.api.datastream.SingleOutputStreamOperator;
import org.apache.flink.streaming.api.functions.KeyedProcessFunction;
import org.apache.flink.streaming.api.functions.async.AsyncFunction;
import org.apache.flink.streaming.api.functions.async.ResultFuture;
import org.apache.flink.streaming.api.functions.co.KeyedCoProcessFunction;
import org.apache.flink.util.Collector;

/**
 * A step of a random program. Each gives one record for each of its input, and the records that it
 * gives do not depend on their order, on timing or on the parallelism.
 */
@SuppressWarnings("serial")
enum Stage {
  /** A function in the chain of the operator before it. */
  CHAINED_MAP,
  SHUFFLE,
  KEYED_COUNT,
  TIMERS,
  ORDERED_CALLS,
  UNORDERED_CALLS,
  COORDINATED,
  /** Large records go to a slow receiver. */
  BACKPRESSURE,
  /** An operator emits a marker, and blocks until the next chain has got it. */
  BLOCKING;

  /**
   * Adds the operators. The caller gives the last one its uid.
   *
   * <p>The constants must have no bodies with lambdas. Tasks that deserialize such lambdas at the
   * same time initialize the enum and a constant's class in opposite orders, and deadlock.
   */
  SingleOutputStreamOperator<Long> add(DataStream<Long> in, String uid, Evidence evidence) {
    return switch (this) {
      case CHAINED_MAP -> in.map(number -> (number * 31 + 7) % 1_000_003);
      case SHUFFLE -> in.rebalance().transform("order", Types.LONG, new CallOrder(evidence, true));
      case KEYED_COUNT -> counted(in, in.filter(number -> false).uid(uid + "-none"));
      case TIMERS -> in.keyBy(number -> number, Types.LONG).process(new UntilWatermark());
      case ORDERED_CALLS -> AsyncDataStream.orderedWait(in, new SlowCall(), 5, TimeUnit.MINUTES, 5);
      case UNORDERED_CALLS ->
          AsyncDataStream.unorderedWait(in, new SlowCall(), 5, TimeUnit.MINUTES, 20);
      case COORDINATED -> in.transform("coordinated", Types.LONG, new Coordinated(evidence));
      case BACKPRESSURE -> withBackpressure(in, uid);
      case BLOCKING -> blocking(in, uid, evidence);
    };
  }

  private static SingleOutputStreamOperator<Long> withBackpressure(
      DataStream<Long> in, String uid) {
    return in.map(number -> number + " ".repeat(4_000))
        .uid(uid + "-padded")
        .rebalance()
        .map(
            text -> {
              Thread.sleep(2);
              return Long.parseLong(text.strip());
            });
  }

  private static SingleOutputStreamOperator<Long> blocking(
      DataStream<Long> in, String uid, Evidence evidence) {
    return in.flatMap(new AwaitsMarker(evidence))
        .uid(uid + "-sender")
        .rebalance()
        .filter(
            number -> {
              if (number < 0) {
                evidence.note("marker" + number, "");
              }
              return number >= 0;
            });
  }

  /** Counts the records of each key in two inputs. */
  static SingleOutputStreamOperator<Long> counted(DataStream<Long> one, DataStream<Long> other) {
    return one.connect(other)
        .keyBy(number -> number % 13, number -> number % 13, Types.LONG)
        .process(new Count());
  }

  private static final class Count extends KeyedCoProcessFunction<Long, Long, Long, Long> {
    @Override
    public void processElement1(
        Long number,
        KeyedCoProcessFunction<Long, Long, Long, Long>.Context context,
        Collector<Long> out)
        throws IOException {
      out.collect(increment(getRuntimeContext()) * 13 + context.getCurrentKey());
    }

    @Override
    public void processElement2(
        Long number,
        KeyedCoProcessFunction<Long, Long, Long, Long>.Context context,
        Collector<Long> out)
        throws IOException {
      processElement1(number, context, out);
    }
  }

  private static ValueState<Long> count(RuntimeContext runtime) {
    return runtime.getState(new ValueStateDescriptor<>("count", Types.LONG));
  }

  private static long increment(RuntimeContext runtime) throws IOException {
    long next = Objects.requireNonNullElse(count(runtime).value(), 0L) + 1;
    count(runtime).update(next);
    return next;
  }

  /** Holds each record in state until the watermark has reached it. */
  private static final class UntilWatermark extends KeyedProcessFunction<Long, Long, Long> {
    @Override
    public void processElement(
        Long number, KeyedProcessFunction<Long, Long, Long>.Context context, Collector<Long> out)
        throws IOException {
      var unused = increment(getRuntimeContext());
      context.timerService().registerEventTimeTimer(context.timestamp());
    }

    @Override
    public void onTimer(long at, OnTimerContext context, Collector<Long> out) throws IOException {
      ValueState<Long> held = count(getRuntimeContext());
      for (long left = Objects.requireNonNullElse(held.value(), 0L); left > 0; left--) {
        out.collect(context.getCurrentKey());
      }
      held.clear();
    }
  }

  private static final class SlowCall implements AsyncFunction<Long, Long> {
    @Override
    public void asyncInvoke(Long number, ResultFuture<Long> result) {
      Executor later =
          CompletableFuture.delayedExecutor(number % 5, TimeUnit.MILLISECONDS, Runnable::run);
      later.execute(() -> result.complete(List.of(number + 1)));
    }
  }

  private static final class AwaitsMarker implements FlatMapFunction<Long, Long> {
    private final Evidence evidence;
    private long records;

    AwaitsMarker(Evidence evidence) {
      this.evidence = evidence;
    }

    @Override
    public void flatMap(Long number, Collector<Long> out) throws InterruptedException {
      out.collect(number);
      if (++records % 150 == 40) {
        long marker = -1 - ThreadLocalRandom.current().nextLong(Long.MAX_VALUE);
        out.collect(marker);
        evidence.require(
            evidence.await("marker" + marker), "output is sent while an operator blocks");
      }
    }
  }
}
