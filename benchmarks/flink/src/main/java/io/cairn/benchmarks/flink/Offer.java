package io.cairn.benchmarks.flink;

import io.cairn.examples.nexmark.Bid;

/**
 * A Nexmark bid as a Flink POJO. Flink serializes objects fastest if they have public fields and a
 * constructor without parameters.
 */
public final class Offer {
  public long auction;
  public long bidder;
  public long price;
  public String channel = "";
  public String url = "";
  public long at;
  public String extra = "";

  /** Creates an empty bid, for Flink's deserializer. */
  public Offer() {}

  Offer(Bid bid) {
    this.auction = bid.auction();
    this.bidder = bid.bidder();
    this.price = bid.price();
    this.channel = bid.channel();
    this.url = bid.url();
    this.at = bid.at();
    this.extra = bid.extra();
  }
}
