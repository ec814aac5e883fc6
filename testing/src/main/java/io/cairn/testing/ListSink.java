package io.cairn.testing;

import io.cairn.api.Sink;
import io.cairn.api.TaskContext;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;

/**
 * Adds the output of a {@link SteppedJob} to a list of the test; what a failure undoes is taken out
 * again. For a sink of one instance, which {@link io.cairn.api.JobBuilder#keepParallelism} keeps.
 *
 * @param <T> the record type
 */
public final class ListSink<T> implements Sink<T> {
  private final List<? super T> records;

  /** Of a list that nobody else changes. */
  public ListSink(List<? super T> records) {
    this.records = records;
  }

  @Override
  public void open(TaskContext context) {
    if (context.parallelism() != 1) {
      throw new IllegalArgumentException(
          "sink " + context.operatorId() + ": a list is for one instance; use keepParallelism");
    }
  }

  @Override
  public void restore(List<byte[]> prepared) {
    int valid = prepared.stream().mapToInt(size -> ByteBuffer.wrap(size).getInt()).max().orElse(0);
    records.subList(valid, records.size()).clear();
  }

  @Override
  public void write(T value) {
    records.add(value);
  }

  @Override
  public Optional<byte[]> prepare(long checkpointId) {
    return Optional.of(ByteBuffer.allocate(Integer.BYTES).putInt(records.size()).array());
  }

  @Override
  public void commit(byte[] transaction) {}
}
