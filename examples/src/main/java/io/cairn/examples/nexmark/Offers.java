package io.cairn.examples.nexmark;

import io.cairn.api.KeyedContext;
import io.cairn.api.KeyedPair;
import io.cairn.api.ListState;
import io.cairn.api.Output;
import io.cairn.api.ValueState;
import io.cairn.examples.nexmark.JoinQueries.Offer;

/** Joins each bid with its auction, if the auction is in the given category. */
final class Offers implements KeyedPair<Long, Auction, Bid, Offer> {
  private final long category;

  @SuppressWarnings("NullAway.Init") // open sets it before any other call
  private ValueState<Auction> auction;

  @SuppressWarnings("NullAway.Init") // open sets it before any other call
  private ListState<Bid> early;

  Offers(long category) {
    this.category = category;
  }

  @Override
  public void open(KeyedContext context) {
    auction = context.value("auction", Auction.class);
    early = context.list("early", Bid.class);
  }

  @Override
  public void process(Long id, Auction begun, Output<Offer> out) throws Exception {
    auction.put(begun);
    for (Bid bid : early.get()) {
      offer(begun, bid, out);
    }
    early.clear();
  }

  @Override
  public void processOther(Long id, Bid bid, Output<Offer> out) throws Exception {
    Auction known = auction.get();
    if (known == null) {
      early.add(bid);
    } else {
      offer(known, bid, out);
    }
  }

  private void offer(Auction known, Bid bid, Output<Offer> out) throws Exception {
    if (known.category() == category) {
      out.emit(new Offer(bid, known));
    }
  }
}
