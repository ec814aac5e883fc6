package io.cairn.nexmark;

import io.cairn.nexmark.EventSource.Split;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.apache.flink.api.connector.source.ReaderOutput;
import org.apache.flink.api.connector.source.SourceReader;
import org.apache.flink.core.io.InputStatus;
import org.apache.flink.table.data.RowData;

/**
 * Emits the events of its splits in the order of their time. It begins only when it has all of its
 * splits, and always continues the split that is furthest behind. So no event is ever late, and the
 * results of windows do not depend on timing. Only the task's thread uses this class.
 */
final class EventReader implements SourceReader<RowData, Split> {
  /** How often a reader that has emitted all released events reads the release file again. */
  private static final long POLL_MILLIS = 20;

  private final EventSource source;
  private final EventRows events;
  private final CompletableFuture<Void> assigned = new CompletableFuture<>();

  /** The number of the next event of each split. */
  private long[] next = {};

  private long released;
  private boolean begun;

  EventReader(EventSource source) {
    this.source = source;
    this.events = new EventRows(source);
    this.released = source.releaseFile().isEmpty() ? Long.MAX_VALUE : 0;
  }

  @Override
  public void start() {}

  @Override
  public void addSplits(List<Split> splits) {
    next = LongStream.concat(Arrays.stream(next), splits.stream().mapToLong(Split::next)).toArray();
  }

  @Override
  public void notifyNoMoreSplits() {
    assigned.complete(null);
  }

  @Override
  public InputStatus pollNext(ReaderOutput<RowData> output) throws IOException {
    if (!assigned.isDone()) {
      return InputStatus.NOTHING_AVAILABLE;
    }
    if (!begun) {
      begun = true;
      source.meter().begin();
    }
    int behind = 0;
    for (int split = 1; split < next.length; split++) {
      behind = next[split] < next[behind] ? split : behind;
    }
    long number = next.length == 0 ? source.events() : Math.min(next[behind], source.events());
    if (number >= released) {
      released = new ReleaseFile(Path.of(source.releaseFile())).read();
    }
    if (number >= released) {
      return InputStatus.NOTHING_AVAILABLE;
    }
    if (number == source.events()) {
      source.meter().end(Digest.EMPTY);
      return InputStatus.END_OF_INPUT;
    }
    next[behind] += EventSource.SPLITS;
    output.collect(events.row(number));
    return InputStatus.MORE_AVAILABLE;
  }

  @Override
  public CompletableFuture<Void> isAvailable() {
    return assigned.isDone()
        ? new CompletableFuture<Void>().completeOnTimeout(null, POLL_MILLIS, TimeUnit.MILLISECONDS)
        : assigned;
  }

  @Override
  public List<Split> snapshotState(long checkpointId) {
    return Arrays.stream(next).mapToObj(Split::new).toList();
  }

  @Override
  public void close() {}
}
