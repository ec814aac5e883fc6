package io.cairn.benchmarks.flink;

import java.time.Duration;
import java.util.List;
import org.apache.flink.api.common.typeinfo.TypeHint;
import org.apache.flink.api.common.typeinfo.TypeInformation;
import org.apache.flink.api.common.typeinfo.Types;
import org.apache.flink.api.java.tuple.Tuple3;
import org.apache.flink.api.java.tuple.Tuple4;
import org.apache.flink.streaming.api.datastream.DataStream;
import org.apache.flink.streaming.api.functions.windowing.WindowFunction;
import org.apache.flink.streaming.api.windowing.assigners.EventTimeSessionWindows;
import org.apache.flink.streaming.api.windowing.assigners.SlidingEventTimeWindows;
import org.apache.flink.streaming.api.windowing.assigners.TumblingEventTimeWindows;
import org.apache.flink.streaming.api.windowing.windows.TimeWindow;

/**
 * The Nexmark queries 0, 5, 7 and 11 on Flink. They have the same steps as those in {@code
 * io.cairn.examples.nexmark.Queries}.
 */
final class FlinkQueries {
  private static final Duration TEN_SECONDS = Duration.ofSeconds(10);
  private static final Duration TWO_SECONDS = Duration.ofSeconds(2);
  private static final int GROUPS = 64;
  private static final TypeInformation<Tuple3<Long, Long, Long>> COUNTED =
      Types.TUPLE(Types.LONG, Types.LONG, Types.LONG);
  private static final TypeInformation<List<Tuple3<Long, Long, Long>>> MOST = Types.LIST(COUNTED);
  private static final TypeInformation<List<Offer>> HIGHEST =
      Types.LIST(TypeInformation.of(new TypeHint<Offer>() {}));

  private FlinkQueries() {}

  static DataStream<?> of(int query, DataStream<Offer> bids) {
    return switch (query) {
      case 0 -> bids;
      case 5 -> hottest(bids);
      case 7 -> highest(bids);
      case 11 -> sessions(bids);
      default -> throw new IllegalArgumentException("query " + query);
    };
  }

  private static DataStream<?> hottest(DataStream<Offer> bids) {
    WindowFunction<Long, Tuple3<Long, Long, Long>, Long, TimeWindow> counted =
        (auction, window, counts, out) ->
            counts.forEach(count -> out.collect(Tuple3.of(auction, window.getEnd(), count)));
    WindowFunction<List<Tuple3<Long, Long, Long>>, List<Tuple3<Long, Long, Long>>, Long, TimeWindow>
        most = (until, window, all, out) -> all.forEach(out::collect);
    return bids.map(bid -> bid.auction)
        .returns(Types.LONG)
        .keyBy(auction -> auction, Types.LONG)
        .window(SlidingEventTimeWindows.of(TEN_SECONDS, TWO_SECONDS))
        .aggregate(new Count(), counted, Types.LONG, COUNTED)
        .keyBy(auction -> auction.f1, Types.LONG)
        .window(TumblingEventTimeWindows.of(TWO_SECONDS))
        .aggregate(new Greatest<>(auction -> auction.f2), most, MOST, MOST);
  }

  private static DataStream<?> highest(DataStream<Offer> bids) {
    WindowFunction<List<Offer>, List<Offer>, Long, TimeWindow> same =
        (key, window, all, out) -> all.forEach(out::collect);
    WindowFunction<List<List<Offer>>, List<List<Offer>>, Long, TimeWindow> both =
        (key, window, all, out) -> all.forEach(out::collect);
    return bids.keyBy(bid -> bid.auction % GROUPS, Types.LONG)
        .window(TumblingEventTimeWindows.of(TEN_SECONDS))
        .aggregate(new Greatest<>(bid -> bid.price), same, HIGHEST, HIGHEST)
        .keyBy(all -> all.get(0).at / TEN_SECONDS.toMillis(), Types.LONG)
        .window(TumblingEventTimeWindows.of(TEN_SECONDS))
        .aggregate(
            new Greatest<>(all -> all.get(0).price),
            both,
            Types.LIST(HIGHEST),
            Types.LIST(HIGHEST));
  }

  private static DataStream<?> sessions(DataStream<Offer> bids) {
    WindowFunction<Long, Tuple4<Long, Long, Long, Long>, Long, TimeWindow> counted =
        (bidder, window, counts, out) ->
            counts.forEach(
                count -> out.collect(Tuple4.of(bidder, count, window.getStart(), window.getEnd())));
    return bids.map(bid -> bid.bidder)
        .returns(Types.LONG)
        .keyBy(bidder -> bidder, Types.LONG)
        .window(EventTimeSessionWindows.withGap(TEN_SECONDS))
        .aggregate(
            new Count(),
            counted,
            Types.LONG,
            Types.TUPLE(Types.LONG, Types.LONG, Types.LONG, Types.LONG));
  }
}
