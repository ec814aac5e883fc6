package io.cairn.examples.nexmark;

import static io.cairn.api.Serializers.longs;
import static io.cairn.api.Serializers.records;
import static io.cairn.api.Windows.tumbling;

import io.cairn.api.Stream;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;

/**
 * Queries of the benchmark whose results are told anew as bids come: the last one of each key
 * counts. Their numbers are those of its description.
 */
public final class StatisticQueries {
  private static final Duration DAY = Duration.ofDays(1);
  private static final Duration OFTEN = Duration.ofSeconds(1);
  private static final int TOP = 10;

  private final int parallelism;
  private final Stream<Bid> bids;

  /** The bids of a channel on a day, counted from 1970; the channel is empty where all count. */
  public record ChannelDay(String channel, long day) {}

  /** What an auction had on a day. */
  public record AuctionDay(long auction, long day, Prices prices) {}

  /** Somebody's bids for an auction. */
  private record Bidder(long bidder, long auction) {}

  /** The highest bids for an auction. */
  public record Top(long auction, List<Bid> bids) {}

  /** Each operator has so many instances. */
  public StatisticQueries(int parallelism, Stream<Bid> bids) {
    this.parallelism = parallelism;
    this.bids = bids;
  }

  private static long day(Bid bid) {
    return Math.floorDiv(bid.at(), DAY.toMillis());
  }

  /** Query 15: how many bids, bidders and auctions each day had, by price. */
  public Stream<Report> q15() {
    return bids.keyBy(bid -> new ChannelDay("", day(bid)), records(ChannelDay.class))
        .process("days", parallelism, Reports::new, records(Report.class));
  }

  /** Query 16: the same for each channel. */
  public Stream<Report> q16() {
    return bids.keyBy(bid -> new ChannelDay(bid.channel(), day(bid)), records(ChannelDay.class))
        .process("channels", parallelism, Reports::new, records(Report.class));
  }

  /** Query 17: what was bid for each auction, by days. */
  public Stream<AuctionDay> q17() {
    return bids.keyBy(Bid::auction, longs())
        .window(tumbling(DAY))
        .early(OFTEN)
        .aggregate(
            "prices",
            parallelism,
            Prices.of(Bid::price),
            (auction, window, prices) ->
                new AuctionDay(auction, window.start().toEpochMilli() / DAY.toMillis(), prices),
            records(AuctionDay.class));
  }

  /** Query 18: the last bid that somebody made for an auction. */
  public Stream<Bid> q18() {
    Comparator<Bid> newest = Comparator.comparingLong(Bid::at).thenComparing(Bid::extra).reversed();
    return bids.keyBy(bid -> new Bidder(bid.bidder(), bid.auction()), records(Bidder.class))
        .process(
            "last",
            parallelism,
            () -> new Best<>(1, newest, records(Bid.class), bid -> bid, (key, one) -> one.get(0)),
            records(Bid.class));
  }

  /** Query 19: the ten highest bids for each auction. */
  public Stream<Top> q19() {
    Comparator<Bid> order = Closing.ORDER.thenComparing(Bid::extra);
    return bids.keyBy(Bid::auction, longs())
        .process(
            "top",
            parallelism,
            () -> new Best<>(TOP, order, records(Bid.class), bid -> bid, Top::new),
            records(Top.class));
  }
}
