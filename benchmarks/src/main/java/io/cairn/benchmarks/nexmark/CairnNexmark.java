package io.cairn.benchmarks.nexmark;

import static io.cairn.api.Serializers.records;

import com.sun.management.OperatingSystemMXBean;
import io.cairn.api.Job;
import io.cairn.api.JobBuilder;
import io.cairn.api.Sink;
import io.cairn.api.Stream;
import io.cairn.api.TaskContext;
import io.cairn.api.generator.GeneratorSource;
import io.cairn.examples.nexmark.Bid;
import io.cairn.examples.nexmark.Event;
import io.cairn.examples.nexmark.Events;
import io.cairn.examples.nexmark.JoinQueries;
import io.cairn.examples.nexmark.Queries;
import io.cairn.local.LocalJob;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;

/**
 * Runs a Nexmark query several times in this process. For each run it prints the line {@code ran
 * RESULTS WALL-NANOS PROCESSOR-NANOS}.
 */
final class CairnNexmark {
  private static final int PARALLELISM = 2;
  private static final LongAdder RESULTS = new LongAdder();

  private CairnNexmark() {}

  /**
   * Runs the query.
   *
   * @param args the query's number, the number of events per second of event time, and a directory.
   *     Two more arguments follow for each run: the number of events, and whether to take a
   *     checkpoint every second.
   */
  public static void main(String[] args) throws Exception {
    int query = Integer.parseInt(args[0]);
    Events events = new Events(Long.parseLong(args[1]));
    OperatingSystemMXBean process =
        (OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
    for (int run = 3; run < args.length; run += 2) {
      Job job = job(query, Long.parseLong(args[run]), events);
      Duration every =
          Boolean.parseBoolean(args[run + 1]) ? Duration.ofSeconds(1) : Duration.ofDays(1);
      RESULTS.reset();
      long wall = System.nanoTime();
      long busy = process.getProcessCpuTime();
      LocalJob.run(job, Map.of(), every);
      busy = process.getProcessCpuTime() - busy;
      wall = System.nanoTime() - wall;
      System.out.println("ran " + RESULTS.sum() + " " + wall + " " + busy);
    }
    System.exit(0);
  }

  static Job job(int query, long count, Events events) {
    return (builder, arguments) -> {
      Queries queries = new Queries(PARALLELISM);
      Stream<Event> all = events(builder, count, events);
      if (query == 8 || query == 20) {
        JoinQueries joins = new JoinQueries(PARALLELISM, all);
        Stream<?> results = query == 8 ? joins.q8() : joins.q20();
        counted(results);
        return;
      }
      Stream<Bid> bids = queries.bids(all);
      switch (query) {
        case 0 -> counted(queries.q0(bids));
        case 5 -> counted(queries.q5(bids));
        case 7 -> counted(queries.q7(bids));
        case 11 -> counted(queries.q11(bids));
        default -> throw new IllegalArgumentException("query " + query);
      }
    };
  }

  private static Stream<Event> events(JobBuilder builder, long count, Events events) {
    return builder
        .recordsNeverChange()
        .source(
            "events",
            PARALLELISM,
            () -> new GeneratorSource<>(events::event, count, 0),
            records(Event.class))
        .withWatermarksMillis(Event::at, Duration.ZERO);
  }

  private static <R> void counted(Stream<R> results) {
    results.sink("counted", PARALLELISM, Counted::new);
  }

  /** A sink that only counts its records. */
  private static final class Counted<R> implements Sink<R> {
    @Override
    public void open(TaskContext context) {}

    @Override
    public void restore(List<byte[]> prepared) {}

    @Override
    public void write(R result) {
      RESULTS.increment();
    }

    @Override
    public Optional<byte[]> prepare(long checkpointId) {
      return Optional.empty();
    }

    @Override
    public void commit(byte[] transaction) {}
  }
}
