package io.cairn.examples.nexmark;

import io.cairn.api.Aggregate;
import io.cairn.api.Serializer;
import io.cairn.api.Serializers;
import java.util.function.ToLongFunction;

/**
 * Statistics of prices: the total count, the count in each price range, the minimum, the maximum
 * and the sum.
 */
public record Prices(
    long count, long low, long middling, long high, long least, long greatest, long sum) {
  private static final Prices NONE = new Prices(0, 0, 0, 0, Long.MAX_VALUE, Long.MIN_VALUE, 0);
  private static final long MIDDLING = 10_000;
  private static final long HIGH = 1_000_000;

  /** Returns the range of a price: 0 for low, 1 for middling and 2 for high. */
  static int rank(long price) {
    return price < MIDDLING ? 0 : price < HIGH ? 1 : 2;
  }

  private static Prices of(long price) {
    int rank = rank(price);
    return new Prices(
        1, rank == 0 ? 1 : 0, rank == 1 ? 1 : 0, rank == 2 ? 1 : 0, price, price, price);
  }

  Prices with(Prices other) {
    return new Prices(
        count + other.count,
        low + other.low,
        middling + other.middling,
        high + other.high,
        Math.min(least, other.least),
        Math.max(greatest, other.greatest),
        sum + other.sum);
  }

  /** Returns the average price in cents. */
  public long average() {
    return sum / count;
  }

  static <T> Aggregate<T, Prices, Prices> of(ToLongFunction<T> price) {
    Serializer<Prices> serializer = Serializers.records(Prices.class);
    return new Aggregate<>() {
      @Override
      public Prices begin() {
        return NONE;
      }

      @Override
      public Prices add(Prices known, T record) {
        return known.with(Prices.of(price.applyAsLong(record)));
      }

      @Override
      public Prices merge(Prices one, Prices other) {
        return one.with(other);
      }

      @Override
      public Prices result(Prices known) {
        return known;
      }

      @Override
      public Serializer<Prices> serializer() {
        return serializer;
      }
    };
  }
}
