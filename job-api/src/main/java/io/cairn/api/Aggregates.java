package io.cairn.api;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * The common aggregates for {@link WindowedStream#aggregate}. Use {@code all} to compute several of
 * them at once.
 *
 * <pre>{@code
 * sales.keyBy(Sale::shop, String.class)
 *     .window(Windows.calendarDays(BERLIN))
 *     .aggregate(
 *         "daily",
 *         all(count(), sumDecimal(Sale::eur), max(Sale::eur, BigDecimal.class)),
 *         (shop, day, all) ->
 *             new Total(shop, day.startDate(BERLIN), all.first(), all.second(), all.third()),
 *         Total.class);
 * }</pre>
 *
 * <p>Null values are skipped, as in SQL. If a window has only null values, its minimum and its
 * maximum are null, and its sum is zero. {@link #count} counts records, whatever their values are.
 * The aggregates that take a {@code ToLongFunction} or a {@code ToDoubleFunction} are for values
 * that cannot be null.
 */
public final class Aggregates {

  private Aggregates() {}

  private record Mean(long count, double sum) {}

  /** Returns the number of records. */
  public static <T> Aggregate<T, Long, Long> count() {
    return sum("count", record -> 1);
  }

  /** Returns the sum of a {@code long} value of the records. The sum wraps around on overflow. */
  public static <T> Aggregate<T, Long, Long> sum(ToLongFunction<? super T> number) {
    return sum("sum", number);
  }

  private static <T> Aggregate<T, Long, Long> sum(String name, ToLongFunction<? super T> number) {
    return new Aggregate<>() {
      @Override
      public List<String> storedNames() {
        return List.of(name);
      }

      @Override
      public Long begin() {
        return 0L;
      }

      @Override
      public Long add(Long accumulator, T record) {
        return accumulator + number.applyAsLong(record);
      }

      @Override
      public Long merge(Long one, Long other) {
        return one + other;
      }

      @Override
      public Long result(Long accumulator) {
        return accumulator;
      }

      @Override
      public Serializer<Long> serializer() {
        return Serializers.longs();
      }
    };
  }

  /**
   * Returns the sum of a number as a double. Null values are skipped, and the sum is 0 if all
   * values are null. The rounding depends on the order of the records, so use {@link #sumDecimal}
   * for money.
   */
  public static <T> Aggregate<T, Double, Double> sumDouble(
      Function<? super T, ? extends @Nullable Number> number) {
    return new Sum<T, Double>(
        record -> {
          Number value = number.apply(record);
          return value == null ? 0.0 : value.doubleValue();
        },
        0.0,
        Double::sum,
        Serializers.doubles());
  }

  /**
   * Returns the exact sum of a decimal value of the records. The scale of the sum is the largest
   * scale among the values. Null values are skipped, and the sum is {@link BigDecimal#ZERO} if all
   * values are null.
   */
  public static <T> Aggregate<T, BigDecimal, BigDecimal> sumDecimal(
      Function<? super T, ? extends @Nullable BigDecimal> number) {
    return new Sum<>(number, BigDecimal.ZERO, BigDecimal::add, Serializers.of(BigDecimal.class));
  }

  /** Returns the arithmetic mean of a {@code double} value of the records. */
  public static <T> Aggregate<T, ?, Double> average(ToDoubleFunction<? super T> number) {
    Serializer<Mean> means = Serializers.records(Mean.class);
    return new Aggregate<T, Mean, Double>() {
      @Override
      public List<String> storedNames() {
        return List.of("average");
      }

      @Override
      public Mean begin() {
        return new Mean(0, 0);
      }

      @Override
      public Mean add(Mean accumulator, T record) {
        return new Mean(accumulator.count() + 1, accumulator.sum() + number.applyAsDouble(record));
      }

      @Override
      public Mean merge(Mean one, Mean other) {
        return new Mean(one.count() + other.count(), one.sum() + other.sum());
      }

      @Override
      public Double result(Mean accumulator) {
        return accumulator.sum() / accumulator.count();
      }

      @Override
      public Serializer<Mean> serializer() {
        return means;
      }
    };
  }

  /**
   * Returns the least value of the records. Null values are skipped, and the result is null if all
   * values are null.
   *
   * @param type the class of the value; see {@link Serializers#of(Class)}
   */
  public static <T, V extends Comparable<? super V>> Aggregate<T, ?, @Nullable V> min(
      Function<? super T, ? extends @Nullable V> value, Class<V> type) {
    return min(value, Serializers.of(type));
  }

  /** Does the same as {@link #min(Function, Class)} with a serializer instead of a class. */
  public static <T, V extends Comparable<? super V>> Aggregate<T, ?, @Nullable V> min(
      Function<? super T, ? extends @Nullable V> value, Serializer<V> serializer) {
    return new Extreme<T, V>("min", value, Comparator.naturalOrder(), serializer);
  }

  /** Returns the minimum of a {@code long} value of the records. */
  public static <T> Aggregate<T, ?, Long> minLong(ToLongFunction<? super T> number) {
    return Aggregates.<T, Long>min(number::applyAsLong, Serializers.longs());
  }

  /**
   * Returns the minimum of a {@code double} value of the records. NaN counts as greater than all
   * other values, as in {@link Double#compare}.
   */
  public static <T> Aggregate<T, ?, Double> minDouble(ToDoubleFunction<? super T> number) {
    return Aggregates.<T, Double>min(number::applyAsDouble, Serializers.doubles());
  }

  /**
   * Returns the record with the minimum value. If several records have that value, the one that
   * arrived first wins. However, a sliding window is aggregated in slices of time, and a record in
   * an earlier slice wins over one in a later slice. Records whose value is null are skipped, and
   * the result is null if all values are null.
   *
   * @param type the class of the records
   */
  public static <T, V extends Comparable<? super V>> Aggregate<T, ?, @Nullable T> minBy(
      Function<? super T, ? extends @Nullable V> value, Class<T> type) {
    return Aggregates.<T, V>minBy(value, Serializers.of(type));
  }

  /** Does the same as {@link #minBy(Function, Class)} with a serializer instead of a class. */
  public static <T, V extends Comparable<? super V>> Aggregate<T, ?, @Nullable T> minBy(
      Function<? super T, ? extends @Nullable V> value, Serializer<T> serializer) {
    return firstBy("minBy", value, Comparator.<V>naturalOrder(), serializer);
  }

  /**
   * Returns the greatest value of the records. Null values are skipped, and the result is null if
   * all values are null.
   *
   * @param type the class of the value; see {@link Serializers#of(Class)}
   */
  public static <T, V extends Comparable<? super V>> Aggregate<T, ?, @Nullable V> max(
      Function<? super T, ? extends @Nullable V> value, Class<V> type) {
    return max(value, Serializers.of(type));
  }

  /** Does the same as {@link #max(Function, Class)} with a serializer instead of a class. */
  public static <T, V extends Comparable<? super V>> Aggregate<T, ?, @Nullable V> max(
      Function<? super T, ? extends @Nullable V> value, Serializer<V> serializer) {
    return new Extreme<T, V>("max", value, Comparator.reverseOrder(), serializer);
  }

  /** Returns the maximum of a {@code long} value of the records. */
  public static <T> Aggregate<T, ?, Long> maxLong(ToLongFunction<? super T> number) {
    return Aggregates.<T, Long>max(number::applyAsLong, Serializers.longs());
  }

  /**
   * Returns the maximum of a {@code double} value of the records. NaN counts as greater than all
   * other values, as in {@link Double#compare}.
   */
  public static <T> Aggregate<T, ?, Double> maxDouble(ToDoubleFunction<? super T> number) {
    return Aggregates.<T, Double>max(number::applyAsDouble, Serializers.doubles());
  }

  /**
   * Returns the record with the maximum value. If several records have that value, the one that
   * arrived first wins. However, a sliding window is aggregated in slices of time, and a record in
   * an earlier slice wins over one in a later slice. Records whose value is null are skipped, and
   * the result is null if all values are null.
   *
   * @param type the class of the records
   */
  public static <T, V extends Comparable<? super V>> Aggregate<T, ?, @Nullable T> maxBy(
      Function<? super T, ? extends @Nullable V> value, Class<T> type) {
    return Aggregates.<T, V>maxBy(value, Serializers.of(type));
  }

  /** Does the same as {@link #maxBy(Function, Class)} with a serializer instead of a class. */
  public static <T, V extends Comparable<? super V>> Aggregate<T, ?, @Nullable T> maxBy(
      Function<? super T, ? extends @Nullable V> value, Serializer<T> serializer) {
    return firstBy("maxBy", value, Comparator.<V>reverseOrder(), serializer);
  }

  private static <T, V> Aggregate<T, ?, @Nullable T> firstBy(
      String name,
      Function<? super T, ? extends @Nullable V> value,
      Comparator<V> order,
      Serializer<T> serializer) {
    return new Extreme<T, T>(
        name,
        record -> value.apply(record) == null ? null : record,
        Comparator.comparing(value, order),
        serializer);
  }

  /**
   * Returns the top N records in the given order, as a sorted list.
   *
   * @param most the maximum length of the list
   * @param serializer the serializer of the records
   */
  public static <T> Aggregate<T, List<T>, List<T>> top(
      int most, Comparator<? super T> order, Serializer<T> serializer) {
    Serializer<List<T>> lists = Serializers.listOf(serializer);
    return new Aggregate<>() {
      @Override
      public List<String> storedNames() {
        return List.of(AggregateNames.TOP + most);
      }

      @Override
      public List<T> begin() {
        return List.of();
      }

      @Override
      public List<T> add(List<T> accumulator, T record) {
        return merge(accumulator, List.of(record));
      }

      @Override
      public List<T> merge(List<T> one, List<T> other) {
        List<T> all = new ArrayList<>(one);
        all.addAll(other);
        all.sort(order);
        return List.copyOf(all.subList(0, Math.min(most, all.size())));
      }

      @Override
      public List<T> result(List<T> accumulator) {
        // An earlier version of the job may have kept more records.
        return accumulator.size() > most ? accumulator.subList(0, most) : accumulator;
      }

      @Override
      public Serializer<List<T>> serializer() {
        return lists;
      }
    };
  }

  /** Does the same as {@link #top(int, Comparator, Serializer)} with the class of the records. */
  public static <T> Aggregate<T, List<T>, List<T>> top(
      int most, Comparator<? super T> order, Class<T> type) {
    return top(most, order, Serializers.of(type));
  }

  /**
   * Computes two aggregates over the same records. The state holds their accumulators in the given
   * order, so a new version of the job must keep that order.
   */
  public static <T, A, B> Aggregate<T, ?, Two<A, B>> all(
      Aggregate<? super T, ?, A> first, Aggregate<? super T, ?, B> second) {
    return new CombinedAggregate<T, Two<A, B>>(
        List.of(first, second), results -> new Two<>(results.of(0, first), results.of(1, second)));
  }

  /** Does the same as {@link #all(Aggregate, Aggregate)} for three aggregates. */
  public static <T, A, B, C> Aggregate<T, ?, Three<A, B, C>> all(
      Aggregate<? super T, ?, A> first,
      Aggregate<? super T, ?, B> second,
      Aggregate<? super T, ?, C> third) {
    return new CombinedAggregate<T, Three<A, B, C>>(
        List.of(first, second, third),
        results -> new Three<>(results.of(0, first), results.of(1, second), results.of(2, third)));
  }

  /** Does the same as {@link #all(Aggregate, Aggregate)} for four aggregates. */
  public static <T, A, B, C, D> Aggregate<T, ?, Four<A, B, C, D>> all(
      Aggregate<? super T, ?, A> first,
      Aggregate<? super T, ?, B> second,
      Aggregate<? super T, ?, C> third,
      Aggregate<? super T, ?, D> fourth) {
    return new CombinedAggregate<T, Four<A, B, C, D>>(
        List.of(first, second, third, fourth),
        results ->
            new Four<>(
                results.of(0, first),
                results.of(1, second),
                results.of(2, third),
                results.of(3, fourth)));
  }

  /**
   * Does the same as {@link #all(Aggregate, Aggregate)} for five aggregates. For more than five,
   * nest the calls.
   */
  public static <T, A, B, C, D, E> Aggregate<T, ?, Five<A, B, C, D, E>> all(
      Aggregate<? super T, ?, A> first,
      Aggregate<? super T, ?, B> second,
      Aggregate<? super T, ?, C> third,
      Aggregate<? super T, ?, D> fourth,
      Aggregate<? super T, ?, E> fifth) {
    return new CombinedAggregate<T, Five<A, B, C, D, E>>(
        List.of(first, second, third, fourth, fifth),
        results ->
            new Five<>(
                results.of(0, first),
                results.of(1, second),
                results.of(2, third),
                results.of(3, fourth),
                results.of(4, fifth)));
  }

  /** The results of two aggregates, in the order in which they were passed to {@code all}. */
  public record Two<A, B>(A first, B second) {}

  /** The results of three aggregates, in the order in which they were passed to {@code all}. */
  public record Three<A, B, C>(A first, B second, C third) {}

  /** The results of four aggregates, in the order in which they were passed to {@code all}. */
  public record Four<A, B, C, D>(A first, B second, C third, D fourth) {}

  /** The results of five aggregates, in the order in which they were passed to {@code all}. */
  public record Five<A, B, C, D, E>(A first, B second, C third, D fourth, E fifth) {}
}
