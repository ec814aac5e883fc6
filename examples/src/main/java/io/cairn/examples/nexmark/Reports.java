package io.cairn.examples.nexmark;

import io.cairn.api.KeyedContext;
import io.cairn.api.KeyedOperator;
import io.cairn.api.Keys;
import io.cairn.api.MapState;
import io.cairn.api.Output;
import io.cairn.api.Timer;
import io.cairn.api.ValueState;
import io.cairn.examples.nexmark.Report.Counts;
import io.cairn.examples.nexmark.StatisticQueries.ChannelDay;

/** Counts bids, distinct bidders and distinct auctions, and emits the counts once a second. */
final class Reports implements KeyedOperator<ChannelDay, Bid, Report> {
  private static final long OFTEN_MILLIS = 1_000;
  private static final int OF_ANY_RANK = -1;
  private static final long MINUTE_MILLIS = 60_000;

  @SuppressWarnings("NullAway.Init") // open sets it before any other call
  private ValueState<Report> report;

  @SuppressWarnings("NullAway.Init") // open sets it before any other call
  private MapState<Seen, Boolean> seen;

  @SuppressWarnings("NullAway.Init") // open sets it before any other call
  private Timer nextReport;

  /** A bidder or an auction that has already been counted for a price range. */
  private record Seen(boolean isBidder, int rank, long id) {}

  @Override
  public void open(KeyedContext context) {
    report = context.value("report", Report.class);
    seen = context.map("seen", Seen.class, Boolean.class);
    nextReport = context.timer("tell");
  }

  @Override
  public void process(ChannelDay of, Bid bid, Output<Report> out) {
    Report before = report.getOr(new Report(of, 0, Counts.NONE, Counts.NONE, Counts.NONE));
    int rank = Prices.rank(bid.price());
    report.put(
        new Report(
            of,
            Math.max(before.lastMinute(), bid.at() / MINUTE_MILLIS),
            before.bids().with(true, true, rank),
            count(before.bidders(), true, rank, bid.bidder()),
            count(before.auctions(), false, rank, bid.auction())));
    if (nextReport.atMillis().isEmpty()) {
      nextReport.set(nextReport.nowMillis() + OFTEN_MILLIS);
    }
  }

  private Counts count(Counts before, boolean isBidder, int rank, long id) {
    boolean newOfRank = isNew(new Seen(isBidder, rank, id));
    return before.with(newOfRank && isNew(new Seen(isBidder, OF_ANY_RANK, id)), newOfRank, rank);
  }

  private boolean isNew(Seen one) {
    if (seen.get(one) != null) {
      return false;
    }
    seen.put(one, true);
    return true;
  }

  @Override
  public void onTimer(ChannelDay of, String timer, long atMillis, Output<Report> out)
      throws Exception {
    emitReport(out);
  }

  private void emitReport(Output<Report> out) throws Exception {
    Report now = report.get();
    if (now != null) {
      out.emit(now);
    }
  }

  @Override
  public void endOfInput(Keys<ChannelDay> keys, Output<Report> out) throws Exception {
    keys.forEach("report", of -> emitReport(out));
  }
}
