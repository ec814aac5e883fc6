package io.cairn.examples.nexmark;

import java.util.Optional;

/**
 * An event in the auction house: a new person, a new auction or a bid. Exactly one of the three is
 * present. The time is in milliseconds since 1970.
 */
public record Event(
    long at, Optional<Person> person, Optional<Auction> auction, Optional<Bid> bid) {

  static Event of(Person person) {
    return new Event(person.at(), Optional.of(person), Optional.empty(), Optional.empty());
  }

  static Event of(Auction auction) {
    return new Event(auction.at(), Optional.empty(), Optional.of(auction), Optional.empty());
  }

  static Event of(Bid bid) {
    return new Event(bid.at(), Optional.empty(), Optional.empty(), Optional.of(bid));
  }
}
