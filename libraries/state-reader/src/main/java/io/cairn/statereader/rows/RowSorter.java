package io.cairn.statereader.rows;

import io.cairn.encoding.bytes.ByteWriter;
import io.cairn.storage.snapshot.ScratchFile;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.PriorityQueue;
import org.jspecify.annotations.Nullable;

/**
 * Sorts any number of rows by their keys in bounded memory, with a temporary file. Rows with equal
 * keys keep their order. Only one thread may use an instance.
 */
public final class RowSorter implements Closeable {
  /** The memory for the rows of one sorted run. */
  private static final long RUN_BYTES = 32L << 20;

  /** The memory that Java needs for a row besides its bytes. */
  private static final int ROW_OVERHEAD_BYTES = 72;

  /** The buffer for each run. The 2,000 runs of 60 GB of rows need 64 MiB while they are merged. */
  private static final int BUFFER_BYTES = 32 << 10;

  private static final Comparator<Row> BY_KEY =
      (one, other) -> Arrays.compareUnsigned(one.key(), other.key());

  @SuppressWarnings("ArrayRecordComponent") // Instances are never compared for equality.
  private record Row(byte[] key, byte[] value) {}

  private final ScratchFile file;
  private final long runBytes;
  private final List<Row> buffered = new ArrayList<>();
  private final List<Run> runs = new ArrayList<>();
  private long bufferedBytes;

  /** Creates a sorter whose temporary file, if it needs one, is in the given directory. */
  public RowSorter(Path directory) {
    this(directory, RUN_BYTES);
  }

  /** Creates a sorter that keeps at most about {@code runBytes} of rows in memory. */
  public RowSorter(Path directory, long runBytes) {
    this.file = new ScratchFile(directory);
    this.runBytes = runBytes;
  }

  /** Adds a row. The caller must not change the arrays afterwards. */
  public void add(byte[] key, byte[] value) throws IOException {
    buffered.add(new Row(key, value));
    bufferedBytes += ROW_OVERHEAD_BYTES + (long) key.length + value.length;
    if (bufferedBytes >= runBytes) {
      spill();
    }
  }

  private void spill() throws IOException {
    buffered.sort(BY_KEY);
    long start = file.length();
    ByteWriter out = new ByteWriter();
    for (Row row : buffered) {
      out.writeInt(row.key().length);
      out.writeInt(row.value().length);
      out.write(row.key());
      out.write(row.value());
      if (out.length() >= BUFFER_BYTES) {
        file.append(ByteBuffer.wrap(out.bytes(), 0, out.length()));
        out.clear();
      }
    }
    file.append(ByteBuffer.wrap(out.bytes(), 0, out.length()));
    runs.add(new SpilledRun(runs.size(), start, file.length()));
    buffered.clear();
    bufferedBytes = 0;
  }

  /** Returns the rows in order. No row may be added until the sorter has been closed. */
  public RowCursor sorted() throws IOException {
    buffered.sort(BY_KEY);
    Iterator<Row> rest = buffered.iterator();
    runs.add(
        new Run(runs.size()) {
          @Override
          @Nullable Row read() {
            return rest.hasNext() ? rest.next() : null;
          }
        });
    PriorityQueue<Run> queue =
        new PriorityQueue<>(
            Comparator.<Run, Row>comparing(run -> run.row, BY_KEY)
                .thenComparingInt(run -> run.number));
    for (Run run : runs) {
      run.advance(queue);
    }
    return new RowCursor() {
      private Row current = Run.NONE;

      @Override
      public boolean next() throws IOException {
        Run first = queue.poll();
        if (first != null) {
          current = first.row;
          first.advance(queue);
        }
        return first != null;
      }

      @Override
      public byte[] key() {
        return current.key();
      }

      @Override
      public byte[] value() {
        return current.value();
      }
    };
  }

  /** Discards all rows. The sorter can be used again. */
  @Override
  public void close() throws IOException {
    buffered.clear();
    bufferedBytes = 0;
    runs.clear();
    file.close();
  }

  private abstract static class Run {
    static final Row NONE = new Row(new byte[0], new byte[0]);

    private final int number;
    private Row row = NONE;

    Run(int number) {
      this.number = number;
    }

    abstract @Nullable Row read() throws IOException;

    void advance(PriorityQueue<Run> queue) throws IOException {
      Row next = read();
      if (next != null) {
        row = next;
        queue.add(this);
      }
    }
  }

  private final class SpilledRun extends Run {
    private final ByteBuffer buffer = ByteBuffer.allocate(BUFFER_BYTES).limit(0);
    private final long end;
    private long position;

    SpilledRun(int number, long start, long end) {
      super(number);
      this.position = start;
      this.end = end;
    }

    @Override
    @Nullable Row read() throws IOException {
      if (position == end && !buffer.hasRemaining()) {
        return null;
      }
      ByteBuffer lengths = ByteBuffer.wrap(take(2 * Integer.BYTES));
      return new Row(take(lengths.getInt()), take(lengths.getInt()));
    }

    private byte[] take(int length) throws IOException {
      byte[] bytes = new byte[length];
      for (int done = 0; done < length; ) {
        if (!buffer.hasRemaining()) {
          file.read(position, buffer.clear().limit((int) Math.min(BUFFER_BYTES, end - position)));
          position += buffer.flip().remaining();
        }
        int count = Math.min(length - done, buffer.remaining());
        buffer.get(bytes, done, count);
        done += count;
      }
      return bytes;
    }
  }
}
