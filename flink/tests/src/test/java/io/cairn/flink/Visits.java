package io.cairn.flink;

import java.time.Duration;
import java.time.Instant;
import org.apache.flink.api.common.eventtime.WatermarkStrategy;
import org.apache.flink.api.common.functions.RuntimeContext;
import org.apache.flink.api.common.state.ListStateDescriptor;
import org.apache.flink.api.common.state.MapStateDescriptor;
import org.apache.flink.api.common.state.StateTtlConfig;
import org.apache.flink.api.common.state.ValueState;
import org.apache.flink.api.common.state.ValueStateDescriptor;
import org.apache.flink.api.common.typeinfo.Types;
import org.apache.flink.api.java.tuple.Tuple2;
import org.apache.flink.streaming.api.datastream.DataStream;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;
import org.apache.flink.streaming.api.functions.KeyedProcessFunction;
import org.apache.flink.streaming.api.functions.sink.v2.DiscardingSink;
import org.apache.flink.streaming.api.windowing.assigners.TumblingEventTimeWindows;
import org.apache.flink.util.Collector;

/** An endless program that puts the numbers below 30 into each kind of keyed state. */
public final class Visits {
  private Visits() {}

  /** A class that only the job's jar has. */
  public static final class Visitor {
    public String name = "";
    public long visits;
  }

  /** Runs the program. */
  public static void main(String[] arguments) throws Exception {
    StreamExecutionEnvironment flink = StreamExecutionEnvironment.getExecutionEnvironment();
    DataStream<Long> numbers =
        Tally.numbers(flink, Long.MAX_VALUE)
            .setParallelism(1)
            .filter(number -> number < 30)
            .assignTimestampsAndWatermarks(
                WatermarkStrategy.<Long>noWatermarks().withTimestampAssigner((n, t) -> n * 1_000));
    numbers
        .keyBy(number -> "user-" + number % 10, Types.STRING)
        .process(new Remembering(), Types.LONG)
        .name("remember")
        .uid("remember")
        .sinkTo(new DiscardingSink<>())
        .name("remembered");
    numbers
        .keyBy(
            number -> Tuple2.of("shop", number % 2),
            Types.<Tuple2<String, Long>>TUPLE(Types.STRING, Types.LONG))
        .window(TumblingEventTimeWindows.of(Duration.ofSeconds(20)))
        .reduce(Long::sum)
        .uid("sums")
        .sinkTo(new DiscardingSink<>());
    flink.execute();
  }

  private static final class Remembering extends KeyedProcessFunction<String, Long, Long> {
    private static final long serialVersionUID = 1;

    @Override
    public void processElement(Long number, Context context, Collector<Long> out) throws Exception {
      RuntimeContext states = getRuntimeContext();
      ValueState<Visitor> state =
          states.getState(new ValueStateDescriptor<>("visitor", Visitor.class));
      Visitor visitor = state.value() == null ? new Visitor() : state.value();
      visitor.name = context.getCurrentKey();
      visitor.visits++;
      state.update(visitor);
      ListStateDescriptor<Long> recent = new ListStateDescriptor<>("recent", Types.LONG);
      recent.enableTimeToLive(StateTtlConfig.newBuilder(Duration.ofDays(1)).build());
      states.getListState(recent).add(number);
      states
          .getMapState(new MapStateDescriptor<>("pages", Types.STRING, Types.INSTANT))
          .put("page-" + number, number < 20 ? Instant.ofEpochSecond(number) : null);
      context.timerService().registerEventTimeTimer(number * 60_000);
      out.collect(number);
    }
  }
}
