package io.cairn.examples.nexmark;

import static io.cairn.api.Serializers.listOf;
import static io.cairn.api.Serializers.records;

import io.cairn.api.KeyedContext;
import io.cairn.api.KeyedPair;
import io.cairn.api.Output;
import io.cairn.api.Timer;
import io.cairn.api.Ttl;
import io.cairn.api.ValueState;
import io.cairn.examples.nexmark.JoinQueries.Sold;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Emits the winning bid of each auction when the auction has ended. Of equal bids, the first wins.
 */
final class Closing implements KeyedPair<Long, Auction, Bid, Sold> {
  /** Orders bids from the best to the worst. */
  static final Comparator<Bid> ORDER =
      Comparator.comparingLong(Bid::price)
          .reversed()
          .thenComparingLong(Bid::at)
          .thenComparingLong(Bid::bidder);

  @SuppressWarnings("NullAway.Init") // open sets it before any other call
  private ValueState<Auction> auction;

  @SuppressWarnings("NullAway.Init") // open sets it before any other call
  private ValueState<Bid> best;

  @SuppressWarnings("NullAway.Init") // open sets it before any other call
  private ValueState<List<Bid>> early;

  @SuppressWarnings("NullAway.Init") // open sets it before any other call
  private Timer close;

  @Override
  public void open(KeyedContext context) {
    auction = context.value("auction", Auction.class);
    best = context.value("best", Bid.class);
    // A bid may be read before its auction, and then waits here. A bid for an auction that has
    // already ended would wait for ever, so the TTL removes it.
    early = context.value("early", listOf(records(Bid.class)), Ttl.of(Duration.ofMinutes(1)));
    close = context.eventTimer("close");
  }

  @Override
  public void process(Long id, Auction begun, Output<Sold> out) {
    auction.put(begun);
    close.set(begun.expires() + 1);
    early.getOr(List.of()).forEach(bid -> consider(begun, bid));
    early.clear();
  }

  @Override
  public void processOther(Long id, Bid bid, Output<Sold> out) {
    Auction running = auction.get();
    if (running != null) {
      consider(running, bid);
    } else if (bid.at() >= close.nowMillis()) {
      List<Bid> more = new ArrayList<>(early.getOr(List.of()));
      more.add(bid);
      early.put(more);
    }
  }

  private void consider(Auction running, Bid bid) {
    Bid before = best.get();
    boolean counts = bid.at() >= running.at() && bid.at() <= running.expires();
    if (counts && (before == null || ORDER.compare(bid, before) < 0)) {
      best.put(bid);
    }
  }

  @Override
  public void onTimer(Long id, String timer, long atMillis, Output<Sold> out) throws Exception {
    Auction over = auction.get();
    Bid highest = best.get();
    if (over != null && highest != null) {
      out.emit(new Sold(over, highest));
    }
    auction.clear();
    best.clear();
  }
}
