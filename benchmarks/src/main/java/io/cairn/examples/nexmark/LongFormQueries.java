package io.cairn.examples.nexmark;

import static io.cairn.api.Aggregates.count;
import static io.cairn.api.Serializers.longs;
import static io.cairn.api.Serializers.records;
import static io.cairn.api.Windows.sliding;
import static io.cairn.api.Windows.tumbling;

import io.cairn.api.Stream;
import io.cairn.examples.nexmark.Queries.Highest;
import io.cairn.examples.nexmark.Queries.Hottest;
import io.cairn.examples.nexmark.Queries.Popularity;
import java.time.Duration;

/**
 * Nexmark queries 0, 5 and 7, written in the long form of the job API. In the long form, each step
 * is an explicit operator, and each record carries its timestamp in a field. {@link Queries} has
 * the same queries in the short form, and {@code bin/bench forms} compares the speed of the two
 * forms.
 */
public final class LongFormQueries {
  private static final Duration TEN_SECONDS = Duration.ofSeconds(10);
  private static final Duration TWO_SECONDS = Duration.ofSeconds(2);
  private static final int GROUPS = 64;

  private final int parallelism;

  private record Interest(long auction, long at) {}

  /** Creates the queries with this parallelism for each operator. */
  public LongFormQueries(int parallelism) {
    this.parallelism = parallelism;
  }

  /** Returns the bids among the events. These bids are also the result of query 0. */
  public Stream<Bid> bids(Stream<Event> events) {
    return events
        .process(
            "bids",
            parallelism,
            () ->
                (event, out) -> {
                  if (event.bid().isPresent()) {
                    out.emit(event.bid().get());
                  }
                },
            records(Bid.class))
        .withTimestampsMillis(Bid::at);
  }

  /** Returns the results of query 5. */
  public Stream<Hottest> q5(Stream<Bid> bids) {
    return bids.process(
            "interest",
            parallelism,
            () -> (bid, out) -> out.emit(new Interest(bid.auction(), bid.at())),
            records(Interest.class))
        .withTimestampsMillis(Interest::at)
        .keyBy(Interest::auction, longs())
        .window(sliding(TEN_SECONDS, TWO_SECONDS))
        .aggregate("popularity", parallelism, count(), Popularity::of, records(Popularity.class))
        .withTimestampsMillis(popularity -> popularity.until() - 1)
        .keyBy(Popularity::until, longs())
        .window(tumbling(TWO_SECONDS))
        .aggregate(
            "hottest",
            parallelism,
            new Greatest<>(Popularity::bids, Popularity.class),
            Hottest::of,
            records(Hottest.class));
  }

  /** Returns the results of query 7. */
  public Stream<Highest> q7(Stream<Bid> bids) {
    return bids.keyBy(bid -> bid.auction() % GROUPS, longs())
        .window(tumbling(TEN_SECONDS))
        .aggregate(
            "high",
            parallelism,
            new Greatest<>(Bid::price, Bid.class),
            Highest::of,
            records(Highest.class))
        .withTimestampsMillis(highest -> highest.until() - 1)
        .keyBy(Highest::until, longs())
        .window(tumbling(TEN_SECONDS))
        .aggregate(
            "highest",
            parallelism,
            new Greatest<>(highest -> highest.bids().get(0).price(), Highest.class),
            (until, window, all) ->
                new Highest(until, all.stream().flatMap(h -> h.bids().stream()).toList()),
            records(Highest.class));
  }
}
