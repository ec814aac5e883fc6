package io.cairn.examples.nexmark;

import static io.cairn.api.Serializers.longs;
import static io.cairn.api.Serializers.records;
import static io.cairn.api.Windows.tumbling;

import io.cairn.api.Stream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Queries of the benchmark in which people, auctions and bids meet. Their numbers are those of its
 * description.
 */
public final class JoinQueries {
  private static final Duration TEN_SECONDS = Duration.ofSeconds(10);
  private static final long CATEGORY = 10;
  private static final Set<String> NEAR = Set.of("OR", "ID", "CA");

  /** An average is of this one and so many before it. */
  private static final int SALES_BEFORE = 10;

  private final int parallelism;
  private final Stream<Event> events;

  /** What somebody sells nearby. */
  public record Suggestion(String name, String city, String state, long auction) {}

  /** Somebody who came within ten seconds from then on. */
  public record Newcomer(long id, String name, long from) {
    static Newcomer of(Person person) {
      return new Newcomer(person.id(), person.name(), tenSeconds(person.at()));
    }
  }

  private record Listing(long seller, long from) {}

  /** An auction has ended, with this bid. */
  public record Sold(Auction auction, Bid bid) {}

  /** What is paid on average, for a category or to a seller, as far as is known. */
  public record Average(long of, long price) {}

  /** A bid, and what it is for. */
  public record Offer(Bid bid, Auction auction) {}

  /** Somebody who sells things himself has bid. */
  public record Dealing(Bid bid, Person person, Auction auction) {}

  private record Selling(Person person, Auction auction) {}

  /** The price of a sale, and when it was bid. */
  private record Price(long at, long auction, long cents) {}

  /** Each operator has so many instances. */
  public JoinQueries(int parallelism, Stream<Event> events) {
    this.parallelism = parallelism;
    this.events = events;
  }

  private <T extends Record> Stream<T> each(
      String id, Function<Event, Optional<T>> part, Class<T> type) {
    return events.process(
        id,
        parallelism,
        () ->
            (event, out) -> {
              Optional<T> found = part.apply(event);
              if (found.isPresent()) {
                out.emit(found.get());
              }
            },
        records(type));
  }

  private Stream<Person> people() {
    return each("people", Event::person, Person.class).withTimestampsMillis(Person::at);
  }

  private Stream<Auction> auctions() {
    return each("auctions", Event::auction, Auction.class).withTimestampsMillis(Auction::at);
  }

  private Stream<Bid> bids() {
    return each("bids", Event::bid, Bid.class).withTimestampsMillis(Bid::at);
  }

  /** Query 3: what people in three states sell in a category. */
  public Stream<Suggestion> q3() {
    Stream<Person> near =
        each("near", e -> e.person().filter(p -> NEAR.contains(p.state())), Person.class);
    Stream<Auction> wanted =
        each("wanted", e -> e.auction().filter(a -> a.category() == CATEGORY), Auction.class);
    return near.keyBy(Person::id, longs())
        .joinAll(
            "suggestions",
            parallelism,
            wanted.keyBy(Auction::seller, longs()),
            (person, auction) ->
                new Suggestion(person.name(), person.city(), person.state(), auction.id()),
            records(Suggestion.class));
  }

  /** Query 4: the average price in each category. */
  public Stream<Average> q4() {
    return q9().keyBy(sold -> sold.auction().category(), longs())
        .process(
            "prices",
            parallelism,
            () -> new Averages<>(sold -> sold.bid().price()),
            records(Average.class));
  }

  /** Query 6: the average price that each seller had for the last things he sold. */
  public Stream<Average> q6() {
    Comparator<Price> newest =
        Comparator.comparingLong(Price::at).thenComparingLong(Price::auction).reversed();
    return q9().keyBy(sold -> sold.auction().seller(), longs())
        .process(
            "prices",
            parallelism,
            () ->
                new Best<>(
                    SALES_BEFORE + 1,
                    newest,
                    records(Price.class),
                    sold -> new Price(sold.bid().at(), sold.auction().id(), sold.bid().price()),
                    (seller, prices) ->
                        new Average(
                            seller, prices.stream().mapToLong(Price::cents).sum() / prices.size())),
            records(Average.class));
  }

  private static long tenSeconds(long at) {
    return Math.floorDiv(at, TEN_SECONDS.toMillis()) * TEN_SECONDS.toMillis();
  }

  /** Query 8: who sells something within the ten seconds in which he came. */
  public Stream<Newcomer> q8() {
    Stream<Newcomer> newcomers =
        each("newcomers", event -> event.person().map(Newcomer::of), Newcomer.class)
            .withTimestampsMillis(Newcomer::from);
    Stream<Listing> listings =
        each(
                "listings",
                event -> event.auction().map(a -> new Listing(a.seller(), tenSeconds(a.at()))),
                Listing.class)
            .withTimestampsMillis(Listing::from);
    return newcomers
        .keyBy(Newcomer::id, longs())
        .join(listings.keyBy(Listing::seller, longs()), tumbling(TEN_SECONDS))
        .matched("new-sellers", parallelism);
  }

  /** Query 9: for what each auction was sold. */
  public Stream<Sold> q9() {
    return auctions()
        .keyBy(Auction::id, longs())
        .with(bids().keyBy(Bid::auction, longs()))
        .process("closing", parallelism, Closing::new, records(Sold.class));
  }

  /** Query 20: bids for things of a category, with what they are for. */
  public Stream<Offer> q20() {
    return auctions()
        .keyBy(Auction::id, longs())
        .with(bids().keyBy(Bid::auction, longs()))
        .process("offers", parallelism, () -> new Offers(CATEGORY), records(Offer.class));
  }

  /** Query 23: the bids of people who sell things themselves, with each of these things. */
  public Stream<Dealing> q23() {
    return people()
        .keyBy(Person::id, longs())
        .joinAll(
            "sellers",
            parallelism,
            auctions().keyBy(Auction::seller, longs()),
            Selling::new,
            records(Selling.class))
        .keyBy(selling -> selling.person().id(), longs())
        .joinAll(
            "dealings",
            parallelism,
            bids().keyBy(Bid::bidder, longs()),
            (selling, bid) -> new Dealing(bid, selling.person(), selling.auction()),
            records(Dealing.class));
  }

  /** The first so many in an order, of a list and one more. */
  static <T> List<T> best(List<T> known, T more, int most, Comparator<? super T> order) {
    List<T> all = new ArrayList<>(known);
    all.add(more);
    all.sort(order);
    return List.copyOf(all.subList(0, Math.min(most, all.size())));
  }
}
