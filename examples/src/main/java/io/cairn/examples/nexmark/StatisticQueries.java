package io.cairn.examples.nexmark;

import static io.cairn.api.Windows.tumbling;

import io.cairn.api.Stream;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;

/**
 * The Nexmark queries whose results are updated as bids arrive. Each result replaces the previous
 * result for its key. The queries are numbered as in the benchmark.
 */
public final class StatisticQueries {
  private static final Duration DAY = Duration.ofDays(1);
  private static final Duration OFTEN = Duration.ofSeconds(1);
  private static final int TOP = 10;

  private final int parallelism;
  private final Stream<Bid> bids;

  /** A channel and a day, counted from 1970. The channel is empty in a query over all channels. */
  public record ChannelDay(String channel, long day) {}

  /** The statistics of the bids for an auction on one day. */
  public record AuctionDay(long auction, long day, Prices prices) {}

  /** The key of one person's bids for one auction. */
  private record Bidder(long bidder, long auction) {}

  /** The highest bids for an auction. */
  public record Top(long auction, List<Bid> bids) {}

  /** Makes the queries with this parallelism for each operator. */
  public StatisticQueries(int parallelism, Stream<Bid> bids) {
    this.parallelism = parallelism;
    this.bids = bids;
  }

  private static long day(Bid bid) {
    return Math.floorDiv(bid.at(), DAY.toMillis());
  }

  /** Query 15 counts the bids, bidders and auctions of each day, by price range. */
  public Stream<Report> q15() {
    return bids.keyBy(bid -> new ChannelDay("", day(bid)), ChannelDay.class)
        .process("days", parallelism, Reports::new, Report.class);
  }

  /** Query 16 does the same as query 15 for each channel. */
  public Stream<Report> q16() {
    return bids.keyBy(bid -> new ChannelDay(bid.channel(), day(bid)), ChannelDay.class)
        .process("channels", parallelism, Reports::new, Report.class);
  }

  /** Query 17 computes statistics of the bids for each auction and day. */
  public Stream<AuctionDay> q17() {
    return bids.keyBy(Bid::auction, Long.class)
        .window(tumbling(DAY))
        .early(OFTEN)
        .aggregate(
            "prices",
            parallelism,
            Prices.of(Bid::price),
            (auction, window, prices) ->
                new AuctionDay(auction, window.start().toEpochMilli() / DAY.toMillis(), prices),
            AuctionDay.class);
  }

  /** Query 18 finds each person's last bid for each auction. */
  public Stream<Bid> q18() {
    Comparator<Bid> newest = Comparator.comparingLong(Bid::at).thenComparing(Bid::extra).reversed();
    return bids.keyBy(bid -> new Bidder(bid.bidder(), bid.auction()), Bidder.class)
        .process(
            "last",
            parallelism,
            () -> new Best<>(1, newest, Bid.class, bid -> bid, (key, one) -> one.get(0)),
            Bid.class);
  }

  /** Query 19 finds the ten highest bids for each auction. */
  public Stream<Top> q19() {
    Comparator<Bid> order = Closing.ORDER.thenComparing(Bid::extra);
    return bids.keyBy(Bid::auction, Long.class)
        .process(
            "top",
            parallelism,
            () -> new Best<>(TOP, order, Bid.class, bid -> bid, Top::new),
            Top.class);
  }
}
