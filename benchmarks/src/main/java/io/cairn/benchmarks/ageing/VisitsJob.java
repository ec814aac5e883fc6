package io.cairn.benchmarks.ageing;

import io.cairn.api.Aggregates;
import io.cairn.api.Job;
import io.cairn.api.JobArguments;
import io.cairn.api.JobBuilder;
import io.cairn.api.KeyedContext;
import io.cairn.api.KeyedOperator;
import io.cairn.api.Output;
import io.cairn.api.Ttl;
import io.cairn.api.ValueState;
import io.cairn.api.Windows;
import io.cairn.api.generator.Generator;
import io.cairn.jdbc.Database;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/**
 * An endless job with a TTL, windows and an outbox, whose state has a constant size. Each visitor
 * comes twice and never again, so only the TTL removes visitors from the state. The windows add up
 * the visits, and each result becomes a row in the table {@value #TABLE}.
 *
 * <p>The argument {@code database} is a JDBC URL, and {@code run} tells the rows of several jobs
 * apart. The input depends only on the number of a record, so {@link #expected} knows the output.
 */
public final class VisitsJob implements Job {
  static final String TABLE = "totals";

  /** The number of records in a window, and between the two visits of a visitor. */
  static final int WINDOW = 100;

  private static final int PAGES = 4;
  private static final int PER_SECOND = 100;

  /** Each record is one second of event time later than the one before. */
  private static final Duration TTL = Duration.ofSeconds(5 * WINDOW);

  /** With this much for each visitor, the state is too large to be copied at the barrier. */
  private static final int PROFILE_BYTES = 200;

  /** The state of a visitor. */
  @SuppressWarnings("ArrayRecordComponent") // Visitors are never compared.
  public record Visitor(long visits, byte[] profile) {}

  /** A record, weighted by how often its visitor has come. A wrong state changes the weight. */
  public record Visit(long page, long weight) {}

  /** The result of one page in the window that begins with the record {@code first}. */
  public record Total(String run, long first, long page, long weight) {}

  @Override
  public void define(JobBuilder job, JobArguments arguments) {
    String run = arguments.text("run");
    job.source("numbers", Generator.numbers().ratePerSecond(PER_SECOND))
        .withWatermarks(Instant::ofEpochSecond, Duration.ZERO)
        .keyBy(number -> number / (2 * WINDOW) * WINDOW + number % WINDOW, Long.class)
        .process("visitors", Visitors::new, Visit.class)
        .keyBy(Visit::page, Long.class)
        .window(Windows.tumbling(Duration.ofSeconds(WINDOW)))
        .aggregate(
            "pages",
            Aggregates.sum(Visit::weight),
            (page, window, weight) -> new Total(run, window.start().getEpochSecond(), page, weight),
            Total.class)
        .sink("totals", Database.at(arguments.text("database")).insert(Total.class, TABLE));
    // With one source task, the records that the job has read are those below some number.
    job.keepParallelism("numbers");
  }

  /** Returns the results of a window of which this many records were read, ordered by page. */
  static List<Total> expected(String run, long first, int records) {
    List<Total> totals = new ArrayList<>();
    long visits = first / WINDOW % 2 + 1;
    for (int page = 0; page < Math.min(PAGES, records); page++) {
      long weight = 0;
      for (long number = first + page; number < first + records; number += PAGES) {
        weight += (number + 1) * visits;
      }
      totals.add(new Total(run, first, page, weight));
    }
    return totals;
  }

  private static final class Visitors implements KeyedOperator<Long, Long, Visit> {
    @SuppressWarnings("NullAway.Init") // open sets it before any other call
    private ValueState<Visitor> known;

    @Override
    public void open(KeyedContext context) {
      known = context.value("known", Visitor.class, Ttl.of(TTL));
    }

    @Override
    public void process(Long visitor, Long number, Output<Visit> out) throws Exception {
      byte[] profile = new byte[PROFILE_BYTES];
      new Random(number).nextBytes(profile);
      long visits = known.getOr(new Visitor(0, profile)).visits() + 1;
      known.put(new Visitor(visits, profile));
      out.emit(new Visit(number % PAGES, (number + 1) * visits));
    }
  }
}
