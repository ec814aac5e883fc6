package io.cairn.examples.nexmark;

import io.cairn.examples.nexmark.StatisticQueries.ChannelDay;

/**
 * The numbers of bids, of distinct bidders and of distinct auctions so far, for a channel and day.
 */
public record Report(ChannelDay of, long lastMinute, Counts bids, Counts bidders, Counts auctions) {

  /** A total count, and a count for each price range. */
  public record Counts(long all, long low, long middling, long high) {
    static final Counts NONE = new Counts(0, 0, 0, 0);

    Counts with(boolean some, boolean ofRank, int rank) {
      return new Counts(
          all + (some ? 1 : 0),
          low + (ofRank && rank == 0 ? 1 : 0),
          middling + (ofRank && rank == 1 ? 1 : 0),
          high + (ofRank && rank == 2 ? 1 : 0));
    }
  }
}
