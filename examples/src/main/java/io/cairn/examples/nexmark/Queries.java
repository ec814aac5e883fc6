package io.cairn.examples.nexmark;

import static io.cairn.api.Aggregates.count;
import static io.cairn.api.Serializers.longs;
import static io.cairn.api.Serializers.records;
import static io.cairn.api.Windows.session;
import static io.cairn.api.Windows.sliding;
import static io.cairn.api.Windows.tumbling;

import io.cairn.api.Stream;
import io.cairn.api.Window;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * Queries of the benchmark that look at bids, each from a stream to another. Their numbers are
 * those of its description.
 */
public final class Queries {
  private static final Duration TEN_SECONDS = Duration.ofSeconds(10);
  private static final Duration TWO_SECONDS = Duration.ofSeconds(2);

  /** An auction whose number can be divided by this is one of those that are watched. */
  private static final int WATCHED = 123;

  /** Into so many groups bids are divided, for each its highest bid is found first. */
  private static final int GROUPS = 64;

  private final int parallelism;

  /** A bid for an auction that is watched. */
  public record Offer(long auction, long price) {}

  /** That an auction had a bid. */
  public record Interest(long auction, long at) {}

  /** How many bids an auction had until a time. */
  public record Popularity(long auction, long until, long bids) {
    static Popularity of(long auction, Window window, long bids) {
      return new Popularity(auction, window.end().toEpochMilli(), bids);
    }
  }

  /** The auctions that had the most bids until a time, and how many. */
  public record Hottest(long until, long bids, List<Long> auctions) {
    static Hottest of(long until, Window window, List<Popularity> most) {
      return new Hottest(
          until, most.get(0).bids(), most.stream().map(Popularity::auction).sorted().toList());
    }
  }

  /** The highest bids until a time: several if they are alike. */
  public record Highest(long until, List<Bid> bids) {
    static Highest of(long group, Window window, List<Bid> bids) {
      return new Highest(window.end().toEpochMilli(), bids);
    }
  }

  /** A bid with what the table has for the last digits of its auction. */
  public record Valued(long auction, long bidder, long price, long at, String value) {}

  /** That somebody has bid. */
  public record Visit(long bidder, long at) {}

  /** How many bids somebody made in a time. */
  public record Activity(long bidder, long bids, long from, long until) {
    static Activity of(long bidder, Window window, long bids) {
      return new Activity(bidder, bids, window.start().toEpochMilli(), window.end().toEpochMilli());
    }
  }

  /** Each operator has so many instances. */
  public Queries(int parallelism) {
    this.parallelism = parallelism;
  }

  /** What the queries begin with. */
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

  /** Query 0: the bids as they are. */
  public Stream<Bid> q0(Stream<Bid> bids) {
    return bids;
  }

  /** Query 1: prices in euros. */
  public Stream<Bid> q1(Stream<Bid> bids) {
    return bids.process(
        "euros",
        parallelism,
        () ->
            (b, out) -> {
              long price = b.price() * 908 / 1_000;
              out.emit(
                  new Bid(b.auction(), b.bidder(), price, b.channel(), b.url(), b.at(), b.extra()));
            },
        records(Bid.class));
  }

  /** Query 2: what is offered for some auctions. */
  public Stream<Offer> q2(Stream<Bid> bids) {
    return bids.process(
        "watched",
        parallelism,
        () ->
            (bid, out) -> {
              if (bid.auction() % WATCHED == 0) {
                out.emit(new Offer(bid.auction(), bid.price()));
              }
            },
        records(Offer.class));
  }

  /** Query 5: every two seconds, which auctions had the most bids in the last ten. */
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
            new Greatest<>(Popularity::bids, records(Popularity.class)),
            Hottest::of,
            records(Hottest.class));
  }

  /** Query 7: the highest bid of each ten seconds. */
  public Stream<Highest> q7(Stream<Bid> bids) {
    return bids.keyBy(bid -> bid.auction() % GROUPS, longs())
        .window(tumbling(TEN_SECONDS))
        .aggregate(
            "high",
            parallelism,
            new Greatest<>(Bid::price, records(Bid.class)),
            Highest::of,
            records(Highest.class))
        .withTimestampsMillis(highest -> highest.until() - 1)
        .keyBy(Highest::until, longs())
        .window(tumbling(TEN_SECONDS))
        .aggregate(
            "highest",
            parallelism,
            new Greatest<>(highest -> highest.bids().get(0).price(), records(Highest.class)),
            (until, window, all) ->
                new Highest(until, all.stream().flatMap(h -> h.bids().stream()).toList()),
            records(Highest.class));
  }

  /** Query 11: how many bids somebody makes until he is silent for ten seconds. */
  public Stream<Activity> q11(Stream<Bid> bids) {
    return visits(bids)
        .withTimestampsMillis(Visit::at)
        .keyBy(Visit::bidder, longs())
        .window(session(TEN_SECONDS))
        .aggregate("sessions", parallelism, count(), Activity::of, records(Activity.class));
  }

  /** Query 12: how many bids somebody makes in each ten seconds of the machine's clock. */
  public Stream<Activity> q12(Stream<Bid> bids) {
    return visits(bids)
        .keyBy(Visit::bidder, longs())
        .window(tumbling(TEN_SECONDS).processingTime())
        .aggregate("by-clock", parallelism, count(), Activity::of, records(Activity.class));
  }

  /** Query 13: bids with what a small table says of their auctions. */
  public Stream<Valued> q13(Stream<Bid> bids, Path table) {
    return bids.process("valued", parallelism, () -> new SideInput(table), records(Valued.class));
  }

  private Stream<Visit> visits(Stream<Bid> bids) {
    return bids.process(
        "visits",
        parallelism,
        () -> (bid, out) -> out.emit(new Visit(bid.bidder(), bid.at())),
        records(Visit.class));
  }
}
