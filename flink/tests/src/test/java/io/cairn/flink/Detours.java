package io.cairn.flink;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.flink.api.common.functions.MapFunction;
import org.apache.flink.api.common.typeinfo.Types;
import org.apache.flink.streaming.api.datastream.AsyncDataStream;
import org.apache.flink.streaming.api.datastream.DataStream;
import org.apache.flink.streaming.api.datastream.KeyedStream;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;
import org.apache.flink.streaming.api.functions.KeyedProcessFunction;
import org.apache.flink.streaming.api.functions.async.AsyncFunction;
import org.apache.flink.streaming.api.functions.async.ResultFuture;
import org.apache.flink.streaming.api.windowing.assigners.TumblingProcessingTimeWindows;
import org.apache.flink.util.Collector;
import software.amazon.awssdk.core.interceptor.Context;

/** A program whose later versions add an operator in which records wait. */
@SuppressWarnings("serial")
public final class Detours {
  private static final long WAIT_MILLIS = 1_500;

  private Detours() {}

  /**
   * Runs the program.
   *
   * @param arguments the output directory, and the version: plain, calls, windows or timers
   */
  public static void main(String[] arguments) throws Exception {
    String version = arguments[1];
    StreamExecutionEnvironment flink = StreamExecutionEnvironment.getExecutionEnvironment();
    DataStream<Long> numbers = Tally.numbers(flink, Long.MAX_VALUE);
    KeyedStream<Long, Long> keyed = numbers.keyBy(number -> number, Types.LONG);
    DataStream<Long> passed =
        switch (version) {
          case "calls" ->
              AsyncDataStream.unorderedWait(numbers, new Calling(), 1, TimeUnit.HOURS, 10_000)
                  .uid("added");
          case "windows" ->
              keyed
                  .window(TumblingProcessingTimeWindows.of(Duration.ofMillis(WAIT_MILLIS)))
                  .sum(0)
                  .uid("added");
          case "timers" -> keyed.process(new Reminding()).uid("added");
          default -> numbers;
        };
    passed.map(new Labelling(version)).sinkTo(Tally.sink(arguments[0])).uid("files");
    flink.execute();
  }

  /** Has a field that is not final, so the job gets no default checkpoints. */
  private static final class Labelling implements MapFunction<Long, String> {
    private String version;

    Labelling(String version) {
      this.version = version;
    }

    @Override
    public String map(Long number) {
      return number + "," + version;
    }
  }

  /** Passes each number on. The call of every hundredth one stays open. */
  private static final class Calling implements AsyncFunction<Long, Long> {
    @Override
    public void asyncInvoke(Long number, ResultFuture<Long> result) {
      if (number % 100 != 0) {
        result.complete(List.of(number));
      }
    }
  }

  private static final class Reminding extends KeyedProcessFunction<Long, Long, Long> {
    @Override
    public void processElement(Long number, Context context, Collector<Long> out) {
      context.timerService().registerEventTimeTimer(number);
      out.collect(number);
    }
  }
}
