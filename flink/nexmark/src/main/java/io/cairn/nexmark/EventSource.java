package io.cairn.nexmark;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.LongStream;
import org.apache.flink.api.connector.source.Boundedness;
import org.apache.flink.api.connector.source.Source;
import org.apache.flink.api.connector.source.SourceReader;
import org.apache.flink.api.connector.source.SourceReaderContext;
import org.apache.flink.api.connector.source.SourceSplit;
import org.apache.flink.api.connector.source.SplitEnumerator;
import org.apache.flink.api.connector.source.SplitEnumeratorContext;
import org.apache.flink.api.connector.source.SplitsAssignment;
import org.apache.flink.core.io.SimpleVersionedSerializer;
import org.apache.flink.table.data.RowData;
import org.jspecify.annotations.Nullable;

/**
 * A source of Nexmark's events that emits the same events in every run, at any parallelism and
 * through any failures.
 *
 * <p>The events are dealt out in turn to {@link #SPLITS} splits, so all splits cover the same range
 * of event time.
 *
 * @param events the number of events
 * @param perSecond the number of events per second of event time
 * @param releaseFile the path of a {@link ReleaseFile}, or an empty string if all events are
 *     available at once
 * @param fullText whether the events have {@link FullText}
 */
record EventSource(
    long events, long perSecond, String releaseFile, boolean fullText, RunMeter meter)
    implements Source<RowData, EventSource.Split, List<EventSource.Split>> {
  /** The number of splits. They divide evenly among one, two, three or six readers. */
  static final int SPLITS = 6;

  /**
   * A split, which consists of every {@link #SPLITS}th event.
   *
   * @param next the number of the next event to emit
   */
  record Split(long next) implements SourceSplit {
    int index() {
      return (int) (next % SPLITS);
    }

    @Override
    public String splitId() {
      return Integer.toString(index());
    }
  }

  @Override
  public Boundedness getBoundedness() {
    return Boundedness.BOUNDED;
  }

  @Override
  public SourceReader<RowData, Split> createReader(SourceReaderContext context) {
    return new EventReader(this);
  }

  @Override
  public SplitEnumerator<Split, List<Split>> createEnumerator(
      SplitEnumeratorContext<Split> context) {
    return new Enumerator(context, LongStream.range(0, SPLITS).mapToObj(Split::new).toList());
  }

  @Override
  public SplitEnumerator<Split, List<Split>> restoreEnumerator(
      SplitEnumeratorContext<Split> context, List<Split> unassigned) {
    return new Enumerator(context, unassigned);
  }

  @Override
  public SimpleVersionedSerializer<Split> getSplitSerializer() {
    return new Serializer<>(List::of, splits -> splits.get(0));
  }

  @Override
  public SimpleVersionedSerializer<List<Split>> getEnumeratorCheckpointSerializer() {
    return new Serializer<>(splits -> splits, splits -> splits);
  }

  /** Gives each reader all of its splits as soon as it registers. */
  private static final class Enumerator implements SplitEnumerator<Split, List<Split>> {
    private final SplitEnumeratorContext<Split> context;
    private final List<Split> unassigned;

    Enumerator(SplitEnumeratorContext<Split> context, List<Split> unassigned) {
      this.context = context;
      this.unassigned = new ArrayList<>(unassigned);
    }

    @Override
    public void start() {}

    @Override
    public void addReader(int reader) {
      List<Split> own =
          unassigned.stream()
              .filter(split -> split.index() % context.currentParallelism() == reader)
              .toList();
      if (unassigned.removeAll(own)) {
        context.assignSplits(new SplitsAssignment<>(Map.of(reader, own)));
      }
      context.signalNoMoreSplits(reader);
    }

    @Override
    public void handleSplitRequest(int reader, @Nullable String host) {}

    @Override
    public void addSplitsBack(List<Split> splits, int reader) {
      unassigned.addAll(splits);
    }

    @Override
    public List<Split> snapshotState(long checkpointId) {
      return List.copyOf(unassigned);
    }

    @Override
    public void close() {}
  }

  /** Writes a value that consists of splits. */
  private record Serializer<T>(Function<T, List<Split>> toSplits, Function<List<Split>, T> toValue)
      implements SimpleVersionedSerializer<T> {
    @Override
    public int getVersion() {
      return 1;
    }

    @Override
    public byte[] serialize(T value) {
      List<Split> splits = toSplits.apply(value);
      ByteBuffer bytes = ByteBuffer.allocate(splits.size() * Long.BYTES);
      splits.forEach(split -> bytes.putLong(split.next()));
      return bytes.array();
    }

    @Override
    public T deserialize(int version, byte[] serialized) {
      List<Split> splits = new ArrayList<>();
      for (ByteBuffer bytes = ByteBuffer.wrap(serialized); bytes.hasRemaining(); ) {
        splits.add(new Split(bytes.getLong()));
      }
      return toValue.apply(splits);
    }
  }
}
