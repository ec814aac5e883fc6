package io.cairn.benchmarks.flink;

import io.cairn.examples.nexmark.Auction;

/**
 * A Nexmark auction as a Flink POJO. Flink serializes objects fastest if they have public fields
 * and a constructor without parameters.
 */
public final class Sale {
  public long id;
  public String item = "";
  public String description = "";
  public long initialBid;
  public long reserve;
  public long at;
  public long expires;
  public long seller;
  public long category;

  /** Creates an empty auction, for Flink's deserializer. */
  public Sale() {}

  Sale(Auction auction) {
    this.id = auction.id();
    this.item = auction.item();
    this.description = auction.description();
    this.initialBid = auction.initialBid();
    this.reserve = auction.reserve();
    this.at = auction.at();
    this.expires = auction.expires();
    this.seller = auction.seller();
    this.category = auction.category();
  }
}
