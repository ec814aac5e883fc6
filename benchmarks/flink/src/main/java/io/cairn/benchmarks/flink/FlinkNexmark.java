package io.cairn.benchmarks.flink;

import com.sun.management.OperatingSystemMXBean;
import io.cairn.examples.nexmark.Event;
import io.cairn.examples.nexmark.Events;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;
import org.apache.flink.api.common.eventtime.WatermarkStrategy;
import org.apache.flink.api.common.typeinfo.TypeInformation;
import org.apache.flink.api.connector.source.lib.NumberSequenceSource;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.streaming.api.datastream.DataStream;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;
import org.apache.flink.streaming.api.functions.sink.v2.DiscardingSink;

/**
 * Runs a Nexmark query several times on Apache Flink in this process. After each run, it prints the
 * line {@code ran RESULTS WALL-NANOS PROCESSOR-NANOS}.
 */
public final class FlinkNexmark {
  private static final int PARALLELISM = 2;
  private static final LongAdder RESULTS = new LongAdder();

  private FlinkNexmark() {}

  /**
   * Runs the query.
   *
   * @param args the query's number, the number of events per second of event time, and the
   *     checkpoint directory. Two more arguments follow for each run: the number of events, and
   *     whether to take a checkpoint every second.
   */
  public static void main(String[] args) throws Exception {
    int query = Integer.parseInt(args[0]);
    long perSecond = Long.parseLong(args[1]);
    OperatingSystemMXBean process =
        (OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
    for (int run = 3; run < args.length; run += 2) {
      long events = Long.parseLong(args[run]);
      Configuration settings = settings(Boolean.parseBoolean(args[run + 1]), Path.of(args[2]));
      RESULTS.reset();
      long wall = System.nanoTime();
      long busy = process.getProcessCpuTime();
      run(query, events, perSecond, settings);
      busy = process.getProcessCpuTime() - busy;
      wall = System.nanoTime() - wall;
      System.out.println("ran " + RESULTS.sum() + " " + wall + " " + busy);
    }
    System.exit(0);
  }

  private static Configuration settings(boolean checkpoints, Path directory) {
    Map<String, String> settings = new HashMap<>();
    settings.put("state.backend.type", "rocksdb");
    settings.put("execution.checkpointing.incremental", "true");
    settings.put("execution.checkpointing.dir", directory.toUri().toString());
    settings.put("taskmanager.memory.managed.size", "256m");
    settings.put("pipeline.object-reuse", "true");
    if (checkpoints) {
      settings.put("execution.checkpointing.interval", "1 s");
    }
    return Configuration.fromMap(settings);
  }

  private static void run(int query, long count, long perSecond, Configuration settings)
      throws Exception {
    StreamExecutionEnvironment flink =
        StreamExecutionEnvironment.createLocalEnvironment(PARALLELISM, settings);
    long half = count / 2;
    // Flink gives the lower half of the numbers to one reader, and the upper half to the other. Map
    // the lower half to even event numbers and the upper half to odd ones, so that both readers
    // cover the same range of event time.
    DataStream<Event> events =
        flink
            .fromSource(
                new NumberSequenceSource(0, 2 * half - 1),
                WatermarkStrategy.noWatermarks(),
                "numbers")
            .map(
                number ->
                    Made.event(perSecond, number < half ? 2 * number : 2 * (number - half) + 1))
            .returns(TypeInformation.of(Event.class))
            .assignTimestampsAndWatermarks(
                WatermarkStrategy.<Event>forMonotonousTimestamps()
                    .withTimestampAssigner((event, before) -> event.at()));
    if (query == 8 || query == 20) {
      counted(FlinkJoins.of(query, events));
      flink.execute("nexmark");
      return;
    }
    DataStream<Offer> bids =
        events
            .filter(event -> event.bid().isPresent())
            .map(event -> new Offer(event.bid().get()))
            .returns(TypeInformation.of(Offer.class));
    counted(FlinkQueries.of(query, bids));
    flink.execute("nexmark");
  }

  private static <R> void counted(DataStream<R> results) {
    results
        .map(
            result -> {
              RESULTS.increment();
              return result;
            })
        .returns(results.getType())
        .sinkTo(new DiscardingSink<>());
  }

  /**
   * Holds the event generator. The content of an event is computed from its sequence number alone.
   * Therefore all tasks can share one static generator, and Flink need not serialize the generator.
   */
  private static final class Made {
    private static volatile Events events = new Events(1);
    private static volatile long of = 1;

    static Event event(long perSecond, long number) {
      if (of != perSecond) {
        events = new Events(perSecond);
        of = perSecond;
      }
      return events.event(number);
    }
  }
}
