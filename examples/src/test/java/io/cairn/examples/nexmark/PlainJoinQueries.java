package io.cairn.examples.nexmark;

import io.cairn.examples.nexmark.JoinQueries.Average;
import io.cairn.examples.nexmark.JoinQueries.Dealing;
import io.cairn.examples.nexmark.JoinQueries.Newcomer;
import io.cairn.examples.nexmark.JoinQueries.Offer;
import io.cairn.examples.nexmark.JoinQueries.Sold;
import io.cairn.examples.nexmark.JoinQueries.Suggestion;
import io.cairn.examples.nexmark.Report.Counts;
import io.cairn.examples.nexmark.StatisticQueries.AuctionDay;
import io.cairn.examples.nexmark.StatisticQueries.ChannelDay;
import io.cairn.examples.nexmark.StatisticQueries.Top;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Computes the join queries and the statistic queries with plain loops over lists. */
final class PlainJoinQueries {
  private static final long DAY = 86_400_000;
  private final List<Person> people;
  private final List<Auction> auctions;
  private final List<Bid> bids;

  PlainJoinQueries(List<Event> events) {
    people = events.stream().map(Event::person).flatMap(Optional::stream).toList();
    auctions = events.stream().map(Event::auction).flatMap(Optional::stream).toList();
    bids = events.stream().map(Event::bid).flatMap(Optional::stream).toList();
  }

  private List<Auction> soldBy(Person person) {
    return auctions.stream().filter(a -> a.seller() == person.id()).toList();
  }

  List<Suggestion> q3() {
    List<Suggestion> all = new ArrayList<>();
    for (Person person : people) {
      if (List.of("OR", "ID", "CA").contains(person.state())) {
        for (Auction auction : soldBy(person)) {
          if (auction.category() == 10) {
            all.add(new Suggestion(person.name(), person.city(), person.state(), auction.id()));
          }
        }
      }
    }
    return all;
  }

  List<Sold> q9() {
    List<Sold> all = new ArrayList<>();
    for (Auction auction : auctions) {
      bids.stream()
          .filter(bid -> bid.auction() == auction.id())
          .filter(bid -> bid.at() >= auction.at() && bid.at() <= auction.expires())
          .min(
              Comparator.comparing(Bid::price)
                  .reversed()
                  .thenComparing(Bid::at)
                  .thenComparing(Bid::bidder))
          .ifPresent(bid -> all.add(new Sold(auction, bid)));
    }
    return all;
  }

  List<Average> q4() {
    Map<Long, List<Sold>> byCategory =
        q9().stream().collect(Collectors.groupingBy(sold -> sold.auction().category()));
    return byCategory.entrySet().stream().map(e -> average(e.getKey(), e.getValue())).toList();
  }

  List<Average> q6() {
    Map<Long, List<Sold>> bySeller =
        q9().stream()
            .sorted(
                Comparator.<Sold>comparingLong(sold -> sold.bid().at())
                    .thenComparingLong(sold -> sold.auction().id()))
            .collect(Collectors.groupingBy(sold -> sold.auction().seller()));
    return bySeller.entrySet().stream()
        .map(
            e -> {
              List<Sold> all = e.getValue();
              return average(e.getKey(), all.subList(Math.max(0, all.size() - 11), all.size()));
            })
        .toList();
  }

  private static Average average(long of, List<Sold> sales) {
    return new Average(of, sales.stream().mapToLong(s -> s.bid().price()).sum() / sales.size());
  }

  List<Newcomer> q8() {
    return people.stream()
        .filter(
            person ->
                soldBy(person).stream().anyMatch(a -> a.at() / 10_000 == person.at() / 10_000))
        .map(p -> new Newcomer(p.id(), p.name(), p.at() / 10_000 * 10_000))
        .toList();
  }

  List<Offer> q20() {
    List<Offer> all = new ArrayList<>();
    for (Auction auction : auctions) {
      if (auction.category() == 10) {
        bids.stream()
            .filter(bid -> bid.auction() == auction.id())
            .forEach(bid -> all.add(new Offer(bid, auction)));
      }
    }
    return all;
  }

  List<Dealing> q23() {
    List<Dealing> all = new ArrayList<>();
    for (Person person : people) {
      for (Auction auction : soldBy(person)) {
        bids.stream()
            .filter(bid -> bid.bidder() == person.id())
            .forEach(bid -> all.add(new Dealing(bid, person, auction)));
      }
    }
    return all;
  }

  List<Report> reports(Function<Bid, ChannelDay> by) {
    Map<ChannelDay, List<Bid>> groups = bids.stream().collect(Collectors.groupingBy(by));
    return groups.entrySet().stream()
        .map(
            e ->
                new Report(
                    e.getKey(),
                    e.getValue().stream().mapToLong(bid -> bid.at() / 60_000).max().orElseThrow(),
                    counts(e.getValue(), bid -> bid),
                    counts(e.getValue(), Bid::bidder),
                    counts(e.getValue(), Bid::auction)))
        .toList();
  }

  private static Counts counts(List<Bid> of, Function<Bid, Object> what) {
    List<Set<Object>> ranks = List.of(new HashSet<>(), new HashSet<>(), new HashSet<>());
    Set<Object> all = new HashSet<>();
    for (Bid bid : of) {
      all.add(what.apply(bid));
      ranks.get(bid.price() < 10_000 ? 0 : bid.price() < 1_000_000 ? 1 : 2).add(what.apply(bid));
    }
    return new Counts(all.size(), ranks.get(0).size(), ranks.get(1).size(), ranks.get(2).size());
  }

  List<Report> q15() {
    return reports(bid -> new ChannelDay("", bid.at() / DAY));
  }

  List<Report> q16() {
    return reports(bid -> new ChannelDay(bid.channel(), bid.at() / DAY));
  }

  List<AuctionDay> q17() {
    Map<List<Long>, List<Long>> prices = new java.util.HashMap<>();
    bids.forEach(
        bid ->
            prices
                .computeIfAbsent(List.of(bid.auction(), bid.at() / DAY), k -> new ArrayList<>())
                .add(bid.price()));
    return prices.entrySet().stream()
        .map(e -> new AuctionDay(e.getKey().get(0), e.getKey().get(1), prices(e.getValue())))
        .toList();
  }

  private static Prices prices(List<Long> all) {
    return new Prices(
        all.size(),
        all.stream().filter(price -> price < 10_000).count(),
        all.stream().filter(price -> price >= 10_000 && price < 1_000_000).count(),
        all.stream().filter(price -> price >= 1_000_000).count(),
        all.stream().min(Long::compare).orElseThrow(),
        all.stream().max(Long::compare).orElseThrow(),
        all.stream().mapToLong(price -> price).sum());
  }

  List<Bid> q18() {
    Map<List<Long>, Bid> last = new java.util.HashMap<>();
    Comparator<Bid> order = Comparator.comparingLong(Bid::at).thenComparing(Bid::extra);
    bids.forEach(
        bid ->
            last.merge(
                List.of(bid.auction(), bid.bidder()),
                bid,
                (one, other) -> order.compare(one, other) > 0 ? one : other));
    return List.copyOf(last.values());
  }

  List<Top> q19() {
    Comparator<Bid> order =
        Comparator.comparingLong(Bid::price)
            .reversed()
            .thenComparing(Bid::at)
            .thenComparing(Bid::bidder)
            .thenComparing(Bid::extra);
    Map<Long, List<Bid>> byAuction =
        new TreeMap<>(bids.stream().collect(Collectors.groupingBy(Bid::auction)));
    return byAuction.entrySet().stream()
        .map(e -> new Top(e.getKey(), e.getValue().stream().sorted(order).limit(10).toList()))
        .toList();
  }
}
