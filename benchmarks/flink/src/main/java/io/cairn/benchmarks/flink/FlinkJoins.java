package io.cairn.benchmarks.flink;

import io.cairn.examples.nexmark.Event;
import java.time.Duration;
import org.apache.flink.api.common.functions.CoGroupFunction;
import org.apache.flink.api.common.functions.OpenContext;
import org.apache.flink.api.common.state.ListState;
import org.apache.flink.api.common.state.ListStateDescriptor;
import org.apache.flink.api.common.state.ValueState;
import org.apache.flink.api.common.state.ValueStateDescriptor;
import org.apache.flink.api.common.typeinfo.TypeInformation;
import org.apache.flink.api.common.typeinfo.Types;
import org.apache.flink.api.java.tuple.Tuple2;
import org.apache.flink.api.java.tuple.Tuple3;
import org.apache.flink.streaming.api.datastream.DataStream;
import org.apache.flink.streaming.api.functions.co.KeyedCoProcessFunction;
import org.apache.flink.streaming.api.windowing.assigners.TumblingEventTimeWindows;
import org.apache.flink.util.Collector;

/**
 * The Nexmark queries 8 and 20, which are joins, on Flink. They have the same steps as those in
 * {@code io.cairn.examples.nexmark.JoinQueries}.
 */
final class FlinkJoins {
  private static final Duration TEN_SECONDS = Duration.ofSeconds(10);
  private static final long CATEGORY = 10;
  private static final TypeInformation<Tuple3<Long, String, Long>> NEWCOMER =
      Types.TUPLE(Types.LONG, Types.STRING, Types.LONG);
  private static final TypeInformation<Tuple2<Long, Long>> LISTING =
      Types.TUPLE(Types.LONG, Types.LONG);
  private static final TypeInformation<Offer> OFFER = TypeInformation.of(Offer.class);
  private static final TypeInformation<Sale> SALE = TypeInformation.of(Sale.class);

  private FlinkJoins() {}

  static DataStream<?> of(int query, DataStream<Event> events) {
    return query == 8 ? newSellers(events) : offers(events);
  }

  private static long tenSeconds(long at) {
    return Math.floorDiv(at, TEN_SECONDS.toMillis()) * TEN_SECONDS.toMillis();
  }

  private static DataStream<?> newSellers(DataStream<Event> events) {
    DataStream<Tuple3<Long, String, Long>> newcomers =
        events
            .filter(event -> event.person().isPresent())
            .map(event -> event.person().get())
            .map(person -> Tuple3.of(person.id(), person.name(), tenSeconds(person.at())))
            .returns(NEWCOMER);
    DataStream<Tuple2<Long, Long>> listings =
        events
            .filter(event -> event.auction().isPresent())
            .map(event -> event.auction().get())
            .map(auction -> Tuple2.of(auction.seller(), tenSeconds(auction.at())))
            .returns(LISTING);
    CoGroupFunction<Tuple3<Long, String, Long>, Tuple2<Long, Long>, Tuple3<Long, String, Long>>
        once =
            (people, sales, out) -> {
              if (sales.iterator().hasNext()) {
                people.forEach(out::collect);
              }
            };
    return newcomers
        .coGroup(listings)
        .where(newcomer -> newcomer.f0, Types.LONG)
        .equalTo(listing -> listing.f0, Types.LONG)
        .window(TumblingEventTimeWindows.of(TEN_SECONDS))
        .apply(once, NEWCOMER);
  }

  private static DataStream<?> offers(DataStream<Event> events) {
    DataStream<Offer> bids =
        events
            .filter(event -> event.bid().isPresent())
            .map(event -> new Offer(event.bid().get()))
            .returns(OFFER);
    DataStream<Sale> auctions =
        events
            .filter(event -> event.auction().isPresent())
            .map(event -> new Sale(event.auction().get()))
            .returns(SALE);
    return auctions
        .keyBy(auction -> auction.id, Types.LONG)
        .connect(bids.keyBy(bid -> bid.auction, Types.LONG))
        .process(new Offers(), Types.TUPLE(OFFER, SALE));
  }

  private static final class Offers
      extends KeyedCoProcessFunction<Long, Sale, Offer, Tuple2<Offer, Sale>> {
    private static final long serialVersionUID = 1L;
    private transient ValueState<Sale> auction;
    private transient ListState<Offer> early;

    @Override
    public void open(OpenContext context) {
      auction = getRuntimeContext().getState(new ValueStateDescriptor<>("auction", SALE));
      early = getRuntimeContext().getListState(new ListStateDescriptor<>("early", OFFER));
    }

    @Override
    public void processElement1(Sale begun, Context context, Collector<Tuple2<Offer, Sale>> out)
        throws Exception {
      auction.update(begun);
      for (Offer bid : early.get()) {
        offer(begun, bid, out);
      }
      early.clear();
    }

    @Override
    public void processElement2(Offer bid, Context context, Collector<Tuple2<Offer, Sale>> out)
        throws Exception {
      Sale known = auction.value();
      if (known == null) {
        early.add(bid);
      } else {
        offer(known, bid, out);
      }
    }

    private static void offer(Sale known, Offer bid, Collector<Tuple2<Offer, Sale>> out) {
      if (known.category == CATEGORY) {
        out.collect(Tuple2.of(bid, known));
      }
    }
  }
}
