package io.cairn.examples.nexmark;

import static io.cairn.api.Aggregates.count;
import static io.cairn.api.Windows.session;
import static io.cairn.api.Windows.sliding;
import static io.cairn.api.Windows.tumbling;

import io.cairn.api.KeyedStream;
import io.cairn.api.Stream;
import io.cairn.api.Window;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * The Nexmark queries that read only bids. Each query turns one stream into another. The queries
 * are numbered as in the benchmark.
 */
public final class Queries {
  private static final Duration TEN_SECONDS = Duration.ofSeconds(10);
  private static final Duration TWO_SECONDS = Duration.ofSeconds(2);

  /** Query 2 watches the auctions whose id is a multiple of this number. */
  private static final int WATCHED = 123;

  /**
   * Query 7 first finds the highest bid in each of this many groups, so that it runs in parallel.
   */
  private static final int GROUPS = 64;

  private final int parallelism;

  /** A bid for an auction that is watched. */
  public record Offer(long auction, long price) {}

  /** The number of bids for an auction in the window that ends at {@code until}. */
  public record Popularity(long auction, long until, long bids) {
    static Popularity of(long auction, Window window, long bids) {
      return new Popularity(auction, window.end().toEpochMilli(), bids);
    }
  }

  /**
   * The auctions with the most bids in the window that ends at {@code until}, and their number of
   * bids.
   */
  public record Hottest(long until, long bids, List<Long> auctions) {
    static Hottest of(long until, Window window, List<Popularity> most) {
      return new Hottest(
          until, most.get(0).bids(), most.stream().map(Popularity::auction).sorted().toList());
    }
  }

  /** The highest bid in the window that ends at {@code until}, or all of them if several tie. */
  public record Highest(long until, List<Bid> bids) {
    static Highest of(long group, Window window, List<Bid> bids) {
      return new Highest(window.end().toEpochMilli(), bids);
    }
  }

  /**
   * A result of query 13: a bid, with the value that was looked up in a table by the last digits of
   * the auction's id.
   */
  public record Valued(long auction, long bidder, long price, long at, String value) {}

  /** The number of bids that a person made in a window. */
  public record Activity(long bidder, long bids, long from, long until) {
    static Activity of(long bidder, Window window, long bids) {
      return new Activity(bidder, bids, window.start().toEpochMilli(), window.end().toEpochMilli());
    }
  }

  /** Makes the queries with this parallelism for each operator. */
  public Queries(int parallelism) {
    this.parallelism = parallelism;
  }

  /** Returns the bids among the events, which are the input of these queries. */
  public Stream<Bid> bids(Stream<Event> events) {
    return events
        .filter(event -> event.bid().isPresent())
        .map(event -> event.bid().orElseThrow(), Bid.class)
        .withTimestampsMillis(Bid::at);
  }

  /** Query 0 passes the bids on unchanged. */
  public Stream<Bid> q0(Stream<Bid> bids) {
    return bids;
  }

  /** Query 1 converts the prices to euros. */
  public Stream<Bid> q1(Stream<Bid> bids) {
    return bids.map(
        b ->
            new Bid(
                b.auction(),
                b.bidder(),
                b.price() * 908 / 1_000,
                b.channel(),
                b.url(),
                b.at(),
                b.extra()),
        Bid.class);
  }

  /** Query 2 selects the bids for some auctions. */
  public Stream<Offer> q2(Stream<Bid> bids) {
    return bids.filter(bid -> bid.auction() % WATCHED == 0)
        .map(bid -> new Offer(bid.auction(), bid.price()), Offer.class);
  }

  /** Query 5 finds, every two seconds, the auctions with the most bids in the last ten seconds. */
  public Stream<Hottest> q5(Stream<Bid> bids) {
    return bids.map(Bid::auction, Long.class)
        .keyBy(auction -> auction, Long.class)
        .window(sliding(TEN_SECONDS, TWO_SECONDS))
        .aggregate("popularity", parallelism, count(), Popularity::of, Popularity.class)
        .keyBy(Popularity::until, Long.class)
        .window(tumbling(TWO_SECONDS))
        .aggregate(
            "hottest",
            parallelism,
            new Greatest<>(Popularity::bids, Popularity.class),
            Hottest::of,
            Hottest.class);
  }

  /** Query 7 finds the highest bid in each ten seconds. */
  public Stream<Highest> q7(Stream<Bid> bids) {
    return bids.keyBy(bid -> bid.auction() % GROUPS, Long.class)
        .window(tumbling(TEN_SECONDS))
        .aggregate(
            "high", parallelism, new Greatest<>(Bid::price, Bid.class), Highest::of, Highest.class)
        .keyBy(Highest::until, Long.class)
        .window(tumbling(TEN_SECONDS))
        .aggregate(
            "highest",
            parallelism,
            new Greatest<>(highest -> highest.bids().get(0).price(), Highest.class),
            (until, window, all) ->
                new Highest(until, all.stream().flatMap(h -> h.bids().stream()).toList()),
            Highest.class);
  }

  /** Query 11 counts each person's bids in sessions that end after ten seconds without a bid. */
  public Stream<Activity> q11(Stream<Bid> bids) {
    return byBidder(bids)
        .window(session(TEN_SECONDS))
        .aggregate("sessions", parallelism, count(), Activity::of, Activity.class);
  }

  /** Query 12 counts each person's bids in each ten seconds of processing time. */
  public Stream<Activity> q12(Stream<Bid> bids) {
    return byBidder(bids)
        .window(tumbling(TEN_SECONDS).processingTime())
        .aggregate("by-clock", parallelism, count(), Activity::of, Activity.class);
  }

  /** Query 13 joins the bids with a small table that is read from a file. */
  public Stream<Valued> q13(Stream<Bid> bids, Path table) {
    return bids.process("valued", parallelism, () -> new SideInput(table), Valued.class);
  }

  private static KeyedStream<Long, Long> byBidder(Stream<Bid> bids) {
    return bids.map(Bid::bidder, Long.class).keyBy(bidder -> bidder, Long.class);
  }
}
