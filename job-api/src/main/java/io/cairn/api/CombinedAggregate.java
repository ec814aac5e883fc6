package io.cairn.api;

import java.util.List;
import java.util.function.Function;

/**
 * The aggregate behind {@code Aggregates.all}, which computes several member aggregates in one
 * pass. Its accumulator is an array of the members' accumulators, which are serialized one after
 * the other.
 *
 * @param <V> the type of the combined result
 */
final class CombinedAggregate<T, V> implements Aggregate<T, Object[], V> {
  private final List<Aggregate<T, Object, Object>> members;
  private final Function<Results, V> combine;
  private final Serializer<Object[]> serializer;

  /** The results of the members. */
  static final class Results {
    private final Object[] values;

    private Results(Object[] values) {
      this.values = values;
    }

    /**
     * Returns the result of the member at an index. The member itself is passed only so that the
     * compiler can infer the result type.
     */
    @SuppressWarnings({"unchecked", "UnusedVariable"}) // The member has computed this value.
    <R> R of(int index, Aggregate<?, ?, R> member) {
      return (R) values[index];
    }
  }

  @SuppressWarnings("unchecked") // Each member is only given accumulators that it has made.
  CombinedAggregate(List<Aggregate<? super T, ?, ?>> members, Function<Results, V> combine) {
    this.members = (List<Aggregate<T, Object, Object>>) (List<?>) members;
    this.combine = combine;
    this.serializer = arraysOf(this.members.stream().map(Aggregate::serializer).toList());
  }

  private static Serializer<Object[]> arraysOf(List<Serializer<Object>> elements) {
    return Serializers.described(
        DescribedSerializer.container("all", elements),
        (accumulators, out) -> {
          for (int i = 0; i < accumulators.length; i++) {
            elements.get(i).write(accumulators[i], out);
          }
        },
        in -> {
          Object[] accumulators = new Object[elements.size()];
          for (int i = 0; i < accumulators.length; i++) {
            accumulators[i] = elements.get(i).read(in);
          }
          return accumulators;
        });
  }

  @Override
  public List<String> storedNames() {
    return members.stream().flatMap(member -> member.storedNames().stream()).toList();
  }

  @Override
  public Object[] begin() {
    Object[] accumulators = new Object[members.size()];
    for (int i = 0; i < accumulators.length; i++) {
      accumulators[i] = members.get(i).begin();
    }
    return accumulators;
  }

  @Override
  public Object[] add(Object[] accumulators, T record) {
    for (int i = 0; i < accumulators.length; i++) {
      accumulators[i] = members.get(i).add(accumulators[i], record);
    }
    return accumulators;
  }

  @Override
  public Object[] merge(Object[] one, Object[] other) {
    for (int i = 0; i < one.length; i++) {
      one[i] = members.get(i).merge(one[i], other[i]);
    }
    return one;
  }

  @Override
  public V result(Object[] accumulators) {
    Object[] results = new Object[accumulators.length];
    for (int i = 0; i < results.length; i++) {
      results[i] = members.get(i).result(accumulators[i]);
    }
    return combine.apply(new Results(results));
  }

  @Override
  public Serializer<Object[]> serializer() {
    return serializer;
  }
}
