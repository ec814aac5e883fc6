package io.cairn.nexmark;

import io.cairn.examples.nexmark.Auction;
import io.cairn.examples.nexmark.Bid;
import io.cairn.examples.nexmark.Event;
import io.cairn.examples.nexmark.Events;
import io.cairn.examples.nexmark.Person;
import org.apache.flink.table.data.GenericRowData;
import org.apache.flink.table.data.RowData;
import org.apache.flink.table.data.StringData;
import org.apache.flink.table.data.TimestampData;
import org.jspecify.annotations.Nullable;

/** Generates events as rows of the table {@code events}, which {@code tables.sql} declares. */
final class EventRows {
  private static final int PERSON = 0;
  private static final int AUCTION = 1;
  private static final int BID = 2;

  private final Events events;
  private final @Nullable FullText text;

  EventRows(EventSource source) {
    this.events = new Events(source.perSecond());
    this.text = source.fullText() ? new FullText() : null;
  }

  RowData row(long number) {
    Event event = events.event(number);
    TimestampData time = TimestampData.fromEpochMillis(event.at());
    if (event.bid().isPresent()) {
      return GenericRowData.of(BID, null, null, of(event.bid().get(), number), time);
    }
    if (event.auction().isPresent()) {
      return GenericRowData.of(AUCTION, null, of(event.auction().get(), number), null, time);
    }
    return GenericRowData.of(PERSON, of(event.person().orElseThrow(), number), null, null, time);
  }

  private RowData of(Person person, long number) {
    return GenericRowData.of(
        person.id(),
        StringData.fromString(person.name()),
        StringData.fromString(person.email()),
        StringData.fromString(text == null ? person.creditCard() : text.ofPerson(number)),
        StringData.fromString(person.city()),
        StringData.fromString(person.state()));
  }

  private RowData of(Auction auction, long number) {
    return GenericRowData.of(
        auction.id(),
        StringData.fromString(auction.item()),
        StringData.fromString(text == null ? auction.description() : text.ofAuction(number)),
        auction.initialBid(),
        auction.reserve(),
        TimestampData.fromEpochMillis(auction.expires()),
        auction.seller(),
        auction.category());
  }

  private RowData of(Bid bid, long number) {
    return GenericRowData.of(
        bid.auction(),
        bid.bidder(),
        bid.price(),
        StringData.fromString(bid.channel()),
        StringData.fromString(text == null ? bid.url() : text.urlOf(bid.channel())),
        StringData.fromString(text == null ? bid.extra() : text.ofBid(number)));
  }
}
