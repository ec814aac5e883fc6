package io.cairn.testing;

import io.cairn.api.Internal;
import io.cairn.api.Sink;
import io.cairn.api.TaskContext;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;

/**
 * A sink that adds the output of a {@link SteppedJob} to a list. After a failure, it removes the
 * records that were added since the restored checkpoint. The sink must have exactly one task; use
 * {@link io.cairn.api.JobBuilder#keepParallelism} to exclude it from rescaling.
 *
 * @param <T> the record type
 */
@Internal
public final class ListSink<T> implements Sink<T> {
  private final List<? super T> records;

  /** Creates a sink that adds its records to the given list. No other code may change that list. */
  public ListSink(List<? super T> records) {
    this.records = records;
  }

  @Override
  public void open(TaskContext context) {
    if (context.parallelism() != 1) {
      throw new IllegalArgumentException(
          "sink "
              + context.operatorId()
              + ": a ListSink must have exactly one instance; use keepParallelism");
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
