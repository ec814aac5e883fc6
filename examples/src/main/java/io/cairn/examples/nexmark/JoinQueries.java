package io.cairn.examples.nexmark;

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
 * The Nexmark queries that join people, auctions and bids. The queries are numbered as in the
 * benchmark.
 */
public final class JoinQueries {
  private static final Duration TEN_SECONDS = Duration.ofSeconds(10);
  private static final long CATEGORY = 10;
  private static final Set<String> NEAR = Set.of("OR", "ID", "CA");

  /** Query 6 averages the newest sale and this many sales before it. */
  private static final int SALES_BEFORE = 10;

  private final int parallelism;
  private final Stream<Event> events;

  /** An auction whose seller lives nearby. */
  public record Suggestion(String name, String city, String state, long auction) {}

  /** A person who registered in the ten seconds that begin at {@code from}. */
  public record Newcomer(long id, String name, long from) {
    static Newcomer of(Person person) {
      return new Newcomer(person.id(), person.name(), tenSeconds(person.at()));
    }
  }

  private record Listing(long seller, long from) {}

  /** An auction that has ended, with its winning bid. */
  public record Sold(Auction auction, Bid bid) {}

  /**
   * The running average price for a category or a seller. The field {@code of} is the id of that
   * category or seller.
   */
  public record Average(long of, long price) {}

  /** A bid with its auction. */
  public record Offer(Bid bid, Auction auction) {}

  /** A bid by a person who also sells, with one of that person's auctions. */
  public record Dealing(Bid bid, Person person, Auction auction) {}

  private record Selling(Person person, Auction auction) {}

  /** The price of a sale, and the time of the winning bid. */
  private record Price(long at, long auction, long cents) {}

  /** Makes the queries with this parallelism for each operator. */
  public JoinQueries(int parallelism, Stream<Event> events) {
    this.parallelism = parallelism;
    this.events = events;
  }

  /**
   * Extracts the people, auctions or bids from the events with the given function. The results
   * inherit the events' timestamps.
   */
  private <T> Stream<T> each(Function<Event, Optional<T>> find, Class<T> type) {
    return events.flatMap(
        (event, out) -> {
          Optional<T> found = find.apply(event);
          if (found.isPresent()) {
            out.emit(found.get());
          }
        },
        type);
  }

  private Stream<Person> people() {
    return each(Event::person, Person.class).withTimestampsMillis(Person::at);
  }

  private Stream<Auction> auctions() {
    return each(Event::auction, Auction.class).withTimestampsMillis(Auction::at);
  }

  private Stream<Bid> bids() {
    return each(Event::bid, Bid.class).withTimestampsMillis(Bid::at);
  }

  /** Query 3 finds the auctions of one category whose sellers live in one of three states. */
  public Stream<Suggestion> q3() {
    Stream<Person> near = each(e -> e.person().filter(p -> NEAR.contains(p.state())), Person.class);
    Stream<Auction> wanted =
        each(e -> e.auction().filter(a -> a.category() == CATEGORY), Auction.class);
    return near.keyBy(Person::id, Long.class)
        .joinAll(
            "suggestions",
            parallelism,
            wanted.keyBy(Auction::seller, Long.class),
            (person, auction) ->
                new Suggestion(person.name(), person.city(), person.state(), auction.id()),
            Suggestion.class);
  }

  /** Query 4 computes the average price in each category. */
  public Stream<Average> q4() {
    return q9().keyBy(sold -> sold.auction().category(), Long.class)
        .process(
            "prices", parallelism, () -> new Averages<>(sold -> sold.bid().price()), Average.class);
  }

  /** Query 6 computes the average price of each seller's last sales. */
  public Stream<Average> q6() {
    Comparator<Price> newest =
        Comparator.comparingLong(Price::at).thenComparingLong(Price::auction).reversed();
    return q9().keyBy(sold -> sold.auction().seller(), Long.class)
        .process(
            "prices",
            parallelism,
            () ->
                new Best<>(
                    SALES_BEFORE + 1,
                    newest,
                    Price.class,
                    sold -> new Price(sold.bid().at(), sold.auction().id(), sold.bid().price()),
                    (seller, prices) ->
                        new Average(
                            seller, prices.stream().mapToLong(Price::cents).sum() / prices.size())),
            Average.class);
  }

  private static long tenSeconds(long at) {
    return Math.floorDiv(at, TEN_SECONDS.toMillis()) * TEN_SECONDS.toMillis();
  }

  /**
   * Query 8 finds the people who opened an auction in the same ten seconds in which they
   * registered.
   */
  public Stream<Newcomer> q8() {
    Stream<Newcomer> newcomers =
        each(event -> event.person().map(Newcomer::of), Newcomer.class)
            .withTimestampsMillis(Newcomer::from);
    Stream<Listing> listings =
        each(
                event -> event.auction().map(a -> new Listing(a.seller(), tenSeconds(a.at()))),
                Listing.class)
            .withTimestampsMillis(Listing::from);
    return newcomers
        .keyBy(Newcomer::id, Long.class)
        .join(listings.keyBy(Listing::seller, Long.class), tumbling(TEN_SECONDS))
        .matched("new-sellers", parallelism);
  }

  /** Query 9 finds the winning bid of each auction. */
  public Stream<Sold> q9() {
    return auctions()
        .keyBy(Auction::id, Long.class)
        .with(bids().keyBy(Bid::auction, Long.class))
        .process("closing", parallelism, Closing::new, Sold.class);
  }

  /** Query 20 joins the bids in one category with their auctions. */
  public Stream<Offer> q20() {
    return auctions()
        .keyBy(Auction::id, Long.class)
        .with(bids().keyBy(Bid::auction, Long.class))
        .process("offers", parallelism, () -> new Offers(CATEGORY), Offer.class);
  }

  /**
   * Query 23 finds the people who both bid and sell. It pairs each bid of such a person with each
   * auction that the person has opened.
   */
  public Stream<Dealing> q23() {
    return people()
        .keyBy(Person::id, Long.class)
        .joinAll(
            "sellers",
            parallelism,
            auctions().keyBy(Auction::seller, Long.class),
            Selling::new,
            Selling.class)
        .keyBy(selling -> selling.person().id(), Long.class)
        .joinAll(
            "dealings",
            parallelism,
            bids().keyBy(Bid::bidder, Long.class),
            (selling, bid) -> new Dealing(bid, selling.person(), selling.auction()),
            Dealing.class);
  }

  /**
   * Adds a value to a list, sorts the list in the given order, and returns up to {@code most}
   * values from its start.
   */
  static <T> List<T> best(List<T> known, T more, int most, Comparator<? super T> order) {
    List<T> all = new ArrayList<>(known);
    all.add(more);
    all.sort(order);
    return List.copyOf(all.subList(0, Math.min(most, all.size())));
  }
}
