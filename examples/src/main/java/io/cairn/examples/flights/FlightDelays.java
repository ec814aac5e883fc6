package io.cairn.examples.flights;

import io.cairn.api.BadRecordPolicy;
import io.cairn.api.Job;
import io.cairn.api.JobArguments;
import io.cairn.api.JobBuilder;
import io.cairn.api.JobDefinitionException;
import io.cairn.api.Source;
import io.cairn.api.SpoolingSink;
import io.cairn.api.Stream;
import io.cairn.api.files.FileReading;
import io.cairn.api.files.FileSource;
import io.cairn.api.files.TransactionalFileSink;
import java.net.URI;
import java.nio.file.Path;
import java.util.function.Supplier;

/**
 * The job {@code flight-delays}, which the demo runs. It counts the flights that left each airport
 * and that flew each route, and sums their delays. It writes a line for each flight and key, and a
 * final line for each key at the end of the input; see {@link ResultLine}.
 *
 * <pre>
 * flights --by origin--&gt; by-airport --+
 *    |                                +--&gt; results
 *    +------by route---&gt; by-route ----+
 * </pre>
 *
 * <p>The job has these arguments:
 *
 * <ul>
 *   <li>{@code input}: the URI of a file with the columns of {@link Flight}, such as {@code
 *       file:///…} or {@code hdfs://…}. Every agent must be able to read it.
 *   <li>{@code output}: the URI of a directory. The results are in its subdirectory {@code
 *       committed}.
 *   <li>{@code repeat}: how often the file is read. The default is 1.
 *   <li>{@code ratePerSecond}: roughly how many flights all source tasks together read in a second.
 *       The default, 0, sets no limit.
 *   <li>{@code parallelism}: the number of tasks of each operator. The default is 2.
 *   <li>{@code onBrokenLine}: {@code skip} or {@code fail}, for lines that cannot be parsed. The
 *       default is {@code fail}.
 *   <li>{@code signals}: the local directory of the {@link DemoSignals}. Only {@code cairn demo}
 *       sets it, together with a rate.
 * </ul>
 */
public final class FlightDelays implements Job {

  /** The name under which the demo and the manual run this job. */
  public static final String NAME = "flight-delays";

  /** A greater number of repetitions is surely a typing mistake. */
  private static final long MAX_REPEAT = 1_000_000;

  private static final long MAX_RATE = 100_000_000;

  @Override
  public void define(JobBuilder job, JobArguments arguments) {
    int parallelism = (int) arguments.integer("parallelism", 1, JobBuilder.DEFAULT_KEY_GROUPS, 2);
    FileReading<Flight> input = input(arguments);
    URI output = arguments.location("output");
    String directory = arguments.text("signals", "");
    boolean directed = !directory.isEmpty();
    double rate = (double) arguments.integer("ratePerSecond", 0, MAX_RATE, 0) / parallelism;
    if (directed && rate == 0) {
      throw new JobDefinitionException("argument 'signals' needs a ratePerSecond above 0");
    }
    DemoSignals signals = new DemoSignals(Path.of(directory));
    Supplier<Source<Flight>> source =
        directed
            ? () -> new DirectedSource<>(input.build(), rate, signals, System::nanoTime)
            : input.ratePerSecond(rate);
    Supplier<SpoolingSink<String>> files = () -> new TransactionalFileSink<>(output, line -> line);
    Supplier<SpoolingSink<String>> sink =
        directed ? () -> new DirectedSink<>(files.get(), signals) : files;

    Stream<Flight> flights =
        job.parallelism(parallelism).source("flights", source, Flight.SERIALIZER);
    Stream<String> byAirport = statistics(flights, KeyKind.AIRPORT);
    Stream<String> byRoute = statistics(flights, KeyKind.ROUTE);
    byAirport.union(byRoute).sink("results", sink);
  }

  private static Stream<String> statistics(Stream<Flight> flights, KeyKind kind) {
    return flights
        .keyBy(kind::keyOf, String.class)
        .process("by-" + kind.word(), () -> new DelayStatistics(kind), String.class);
  }

  private static FileReading<Flight> input(JobArguments arguments) {
    URI file = arguments.location("input");
    try {
      return FileSource.records(file, Flight.FORMAT)
          .repeat(arguments.integer("repeat", 1, MAX_REPEAT, 1))
          .onBadRecord(badRecordPolicy(arguments));
    } catch (IllegalArgumentException e) {
      throw new JobDefinitionException("argument 'input': " + e.getMessage());
    }
  }

  private static BadRecordPolicy badRecordPolicy(JobArguments arguments) {
    String policy = arguments.text("onBrokenLine", "fail");
    return switch (policy) {
      case "skip" -> BadRecordPolicy.skip().upTo(Long.MAX_VALUE);
      case "fail" -> BadRecordPolicy.fail();
      default ->
          throw new JobDefinitionException(
              "argument 'onBrokenLine': '" + policy + "' is neither skip nor fail");
    };
  }
}
