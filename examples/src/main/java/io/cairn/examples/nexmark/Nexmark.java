package io.cairn.examples.nexmark;

import io.cairn.api.Job;
import io.cairn.api.JobArguments;
import io.cairn.api.JobBuilder;
import io.cairn.api.JobDefinitionException;
import io.cairn.api.Stream;
import io.cairn.api.files.TransactionalFileSink;
import io.cairn.api.generator.Generator;
import io.cairn.formats.JsonLines;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;

/**
 * A job that runs one of the {@link Queries}, {@link JoinQueries} or {@link StatisticQueries}. It
 * has these arguments:
 *
 * <ul>
 *   <li>{@code query}: the number of the query;
 *   <li>{@code output}: a directory for the results, in JSON Lines;
 *   <li>{@code events}: the number of events to generate;
 *   <li>{@code per-second}: the number of events in each second of event time;
 *   <li>{@code table}: for query 13, a CSV file with the columns {@code key} and {@code value}.
 * </ul>
 */
public final class Nexmark implements Job {
  private static final int PARALLELISM = 2;
  private static final Set<Integer> JOINS = Set.of(3, 4, 6, 8, 9, 20, 23);

  @Override
  public void define(JobBuilder job, JobArguments arguments) {
    long count = arguments.integer("events", 1, Long.MAX_VALUE, 1_000_000);
    Events made = new Events(arguments.integer("per-second", 1, 1_000_000_000, 10_000));
    Stream<Event> events =
        job.parallelism(PARALLELISM)
            .source("events", Generator.of(made::event, Event.class).count(count))
            .withWatermarksMillis(Event::at, Duration.ZERO);
    int query = (int) arguments.integer("query", 0, 23, 5);
    URI output = arguments.location("output");
    if (JOINS.contains(query)) {
      join(query, new JoinQueries(PARALLELISM, events), output);
    } else {
      Queries queries = new Queries(PARALLELISM);
      Stream<Bid> bids = queries.bids(events);
      if (query == 13) {
        write(
            queries.q13(bids, Path.of(arguments.location("table"))), Queries.Valued.class, output);
      } else if (query >= 15) {
        runStatistics(query, new StatisticQueries(PARALLELISM, bids), output);
      } else {
        runOnBids(query, queries, bids, output);
      }
    }
  }

  private static void runOnBids(int query, Queries queries, Stream<Bid> bids, URI output) {
    switch (query) {
      case 0 -> write(queries.q0(bids), Bid.class, output);
      case 1 -> write(queries.q1(bids), Bid.class, output);
      case 2 -> write(queries.q2(bids), Queries.Offer.class, output);
      case 5 -> write(queries.q5(bids), Queries.Hottest.class, output);
      case 7 -> write(queries.q7(bids), Queries.Highest.class, output);
      case 11 -> write(queries.q11(bids), Queries.Activity.class, output);
      case 12 -> write(queries.q12(bids), Queries.Activity.class, output);
      default -> throw unknown(query);
    }
  }

  private static void join(int query, JoinQueries queries, URI output) {
    switch (query) {
      case 3 -> write(queries.q3(), JoinQueries.Suggestion.class, output);
      case 4 -> write(queries.q4(), JoinQueries.Average.class, output);
      case 6 -> write(queries.q6(), JoinQueries.Average.class, output);
      case 8 -> write(queries.q8(), JoinQueries.Newcomer.class, output);
      case 9 -> write(queries.q9(), JoinQueries.Sold.class, output);
      case 20 -> write(queries.q20(), JoinQueries.Offer.class, output);
      case 23 -> write(queries.q23(), JoinQueries.Dealing.class, output);
      default -> throw unknown(query);
    }
  }

  private static void runStatistics(int query, StatisticQueries queries, URI output) {
    switch (query) {
      case 15 -> write(queries.q15(), Report.class, output);
      case 16 -> write(queries.q16(), Report.class, output);
      case 17 -> write(queries.q17(), StatisticQueries.AuctionDay.class, output);
      case 18 -> write(queries.q18(), Bid.class, output);
      case 19 -> write(queries.q19(), StatisticQueries.Top.class, output);
      default -> throw unknown(query);
    }
  }

  private static JobDefinitionException unknown(int query) {
    return new JobDefinitionException(
        "query " + query + " is not implemented; choose 0 to 23, except 10, 14, 21 and 22");
  }

  private static <R extends Record> void write(Stream<R> results, Class<R> type, URI output) {
    results.sink("output", () -> new TransactionalFileSink<>(output, JsonLines.of(type)));
  }
}
