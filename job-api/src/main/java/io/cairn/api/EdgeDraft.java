package io.cairn.api;

import java.util.Optional;
import java.util.function.ToLongFunction;

/**
 * An edge of a job that is still being defined. It is only a draft, because whether the edge must
 * carry timestamps depends on operators that are added later.
 *
 * @param from the index of the sending operator
 * @param to the index of the receiving operator
 * @param stream the whole stream that the receiver reads, which may be a union of the outputs of
 *     several operators
 * @param origin the one output among those at which this edge begins
 */
record EdgeDraft<T>(
    int from,
    int to,
    Partitioning partitioning,
    Stream<T> stream,
    Origin<T> origin,
    JobPlan.Entry<T> entry) {

  boolean isBroadcast() {
    return partitioning == Partitioning.BROADCAST;
  }

  /** Returns whether the job has left the choice of the partitioning to the builder. */
  boolean isPartitionedByDefault() {
    return stream.partitioning().isEmpty();
  }

  /**
   * Returns the finished edge.
   *
   * @param withTimestamps whether the receiver needs the timestamp of each record
   * @param mayChain whether the job lets operators share a thread
   * @param latenessMillis the greatest out-of-orderness of the job's sources
   */
  JobPlan.Edge<?> finish(boolean withTimestamps, boolean mayChain, long latenessMillis) {
    boolean chained = mayChain && !stream.hasOwnThread();
    JobPlan.Entry<T> receiver = entry.later(latenessMillis);
    if (!withTimestamps || stream.at().isPresent()) {
      Optional<ToLongFunction<? super T>> at = withTimestamps ? stream.at() : Optional.empty();
      return edge(origin, stream.keyBy(), chained, receiver, at);
    }
    Optional<ToLongFunction<? super T>> at = origin.at();
    Origin<Timestamped<T>> timestamped =
        origin.then(
            Step.Kind.ATTACHES_TIMESTAMPS,
            (record, inherited, out) -> {
              long millis = at.isPresent() ? at.get().applyAsLong(record) : inherited.get();
              out.emit(new Timestamped<>(millis, record));
            },
            Timestamped.serializer(origin.serializer()));
    return edge(
        timestamped,
        stream.keyBy().map(EdgeDraft::unwrapping),
        chained,
        new JobPlan.Entry<>(
            receiver.input(), each -> receiver.as().apply(each.record()), receiver.aheadMillis()),
        Optional.of(Timestamped::millis));
  }

  private static <T, K> KeyBy<Timestamped<T>, K> unwrapping(KeyBy<T, K> keyBy) {
    return new KeyBy<>(each -> keyBy.selector().apply(each.record()), keyBy.serializer());
  }

  private <W> JobPlan.Edge<W> edge(
      Origin<W> sent,
      Optional<KeyBy<W, ?>> keyBy,
      boolean chained,
      JobPlan.Entry<W> receiver,
      Optional<ToLongFunction<? super W>> timestamp) {
    return new JobPlan.Edge<>(
        from,
        to,
        partitioning,
        sent.serializer(),
        keyBy,
        sent.side(),
        chained,
        receiver,
        sent.step(),
        timestamp);
  }
}
