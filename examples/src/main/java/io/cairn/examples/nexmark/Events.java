package io.cairn.examples.nexmark;

import java.util.List;
import java.util.SplittableRandom;

/**
 * Generates the events of the benchmark. The same number always gives the same event.
 *
 * <p>Of every 50 events, one is a person, three are auctions, and the others are bids. About a
 * hundred auctions are open at a time. Half of the bids are for one popular auction, and three
 * quarters come from one very active person. Filler text makes a bid about 100 bytes long, a person
 * 200 and an auction 500.
 */
public final class Events {
  private static final int IN_A_ROW = 50;
  private static final int AUCTIONS_IN_A_ROW = 3;
  private static final long FIRST_ID = 1_000;
  private static final int OPEN_AUCTIONS = 100;
  private static final int ACTIVE_PEOPLE = 1_000;

  /**
   * An event may refer to a person or an auction that has not been generated yet. Such an id is at
   * most this far ahead of the newest one.
   */
  private static final int AHEAD = 10;

  /**
   * Each group of this many consecutive auctions or people contains one popular auction or person.
   */
  private static final int POPULAR_EVERY = 100;

  private static final long BEGIN_MILLIS = 1_767_225_600_000L; // the start of 2026
  private static final int CATEGORIES = 5;
  private static final List<String> CHANNELS = List.of("Apple", "Google", "Facebook", "Baidu");
  private static final List<String> CITIES =
      List.of("Phoenix", "Los Angeles", "San Francisco", "Boise", "Portland", "Bend", "Seattle");
  private static final List<String> STATES = List.of("AZ", "CA", "ID", "OR", "WA", "WY");
  private static final String TEXT = text();

  private final long perSecond;

  /** Makes a generator with this many events in each second of event time. */
  public Events(long perSecond) {
    this.perSecond = perSecond;
  }

  private static String text() {
    SplittableRandom random = new SplittableRandom(1);
    StringBuilder text = new StringBuilder();
    while (text.length() < 2_048) {
      text.append((char) ('a' + random.nextInt(26)));
    }
    return text.toString();
  }

  private static String text(SplittableRandom random, int length) {
    int from = random.nextInt(TEXT.length() - length);
    return TEXT.substring(from, from + length);
  }

  /** Returns the event with this number, counted from 0. */
  public Event event(long number) {
    SplittableRandom random = new SplittableRandom(number);
    long row = number / IN_A_ROW;
    int place = (int) (number % IN_A_ROW);
    long at = BEGIN_MILLIS + number * 1_000 / perSecond;
    if (place == 0) {
      return Event.of(person(row, at, random));
    }
    if (place <= AUCTIONS_IN_A_ROW) {
      return Event.of(auction(row, row * AUCTIONS_IN_A_ROW + place - 1, at, random));
    }
    return Event.of(bid(row, at, random));
  }

  private static Person person(long number, long at, SplittableRandom random) {
    String name = text(random, 5) + " " + text(random, 8);
    return new Person(
        FIRST_ID + number,
        name,
        text(random, 7) + "@" + text(random, 5) + ".com",
        text(random, 100),
        CITIES.get(random.nextInt(CITIES.size())),
        STATES.get(random.nextInt(STATES.size())),
        at);
  }

  private Auction auction(long row, long number, long at, SplittableRandom random) {
    long initialBid = price(random);
    long lastsMillis = 2 * OPEN_AUCTIONS * IN_A_ROW / AUCTIONS_IN_A_ROW * 1_000 / perSecond;
    return new Auction(
        FIRST_ID + number,
        text(random, 20),
        text(random, 400),
        initialBid,
        initialBid + price(random),
        at,
        at + 1 + random.nextLong(Math.max(1, lastsMillis)),
        personId(row, random),
        10 + random.nextInt(CATEGORIES));
  }

  private static Bid bid(long row, long at, SplittableRandom random) {
    long last = row * AUCTIONS_IN_A_ROW + AUCTIONS_IN_A_ROW - 1;
    long first = Math.max(0, last - OPEN_AUCTIONS);
    long auction =
        random.nextBoolean()
            ? last / POPULAR_EVERY * POPULAR_EVERY
            : first + random.nextLong(last - first + 1 + AHEAD);
    String channel =
        random.nextBoolean()
            ? CHANNELS.get(random.nextInt(CHANNELS.size()))
            : "channel-" + random.nextInt(10_000);
    return new Bid(
        FIRST_ID + auction,
        personId(row, random),
        price(random),
        channel,
        "https://auctions.example/" + channel,
        at,
        text(random, 20));
  }

  private static long personId(long row, SplittableRandom random) {
    if (random.nextInt(4) > 0) {
      return FIRST_ID + row / POPULAR_EVERY * POPULAR_EVERY + 1;
    }
    long active = Math.min(row + 1, ACTIVE_PEOPLE);
    return FIRST_ID + row + 1 - active + random.nextLong(active + AHEAD);
  }

  /** Returns a price from 1 to 1,000,000 dollars, in cents. Low prices are the most frequent. */
  private static long price(SplittableRandom random) {
    return Math.round(Math.pow(10, random.nextDouble() * 6) * 100);
  }
}
