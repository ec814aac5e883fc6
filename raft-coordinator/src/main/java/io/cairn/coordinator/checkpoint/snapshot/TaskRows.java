package io.cairn.coordinator.checkpoint.snapshot;

import io.cairn.coordinator.checkpoint.graph.JobGraph;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The rows of a checkpoint's tasks, by task, with the sum of their hashes. What came at once lies
 * together in {@link RowColumns}, which every later version shares. Tasks are dense, so where a
 * task's row lies is kept in chunks: a change copies one chunk and the list of chunks, and many
 * changes at once ({@link Edit}) copy each only once. Immutable.
 */
public final class TaskRows {
  private static final int CHUNK = 64;
  private static final TaskRows EMPTY = new TaskRows(new Chunk[0], 0, 0);

  private final Chunk[] chunks;
  private final int size;
  private final long sum;

  /** Where the rows of neighbouring tasks lie. */
  private static final class Chunk {
    private final @Nullable RowColumns[] columns;
    private final int[] places;

    private Chunk(@Nullable RowColumns[] columns, int[] places) {
      this.columns = columns;
      this.places = places;
    }

    private static Chunk empty() {
      return new Chunk(new @Nullable RowColumns[CHUNK], new int[CHUNK]);
    }

    private Chunk copy() {
      return new Chunk(columns.clone(), places.clone());
    }

    private void set(int task, RowColumns of, int place) {
      columns[task % CHUNK] = of;
      places[task % CHUNK] = place;
    }

    private @Nullable TaskProgress get(int task) {
      RowColumns of = columns[task % CHUNK];
      return of == null ? null : of.get(places[task % CHUNK], task);
    }

    private boolean isAcked(int task) {
      RowColumns of = columns[task % CHUNK];
      return of != null && of.isAcked(places[task % CHUNK]);
    }
  }

  private TaskRows(Chunk[] chunks, int size, long sum) {
    this.chunks = chunks;
    this.size = size;
    this.sum = sum;
  }

  /** No rows. */
  public static TaskRows empty() {
    return EMPTY;
  }

  /** The task's row; null when it has none. */
  public @Nullable TaskProgress get(int task) {
    return at(chunks, task);
  }

  /** Whether the task has acknowledged, without making its row. */
  public boolean isAcked(int task) {
    Chunk chunk = chunkOf(chunks, task);
    return chunk != null && chunk.isAcked(task);
  }

  /** Whether the task has a row. */
  public boolean contains(int task) {
    return get(task) != null;
  }

  /** Number of rows. */
  public int size() {
    return size;
  }

  /** Sum of the rows' hashes. */
  public long sum() {
    return sum;
  }

  /** The rows in the order of their tasks. */
  public List<TaskProgress> values() {
    List<TaskProgress> all = new ArrayList<>(size);
    for (int task = 0; task < chunks.length * CHUNK; task++) {
      TaskProgress row = get(task);
      if (row != null) {
        all.add(row);
      }
    }
    return all;
  }

  /** The handles of those that have acknowledged, in their order, without making their rows. */
  public List<SnapshotHandle> handles() {
    List<SnapshotHandle> all = new ArrayList<>(size);
    for (Chunk chunk : chunks) {
      for (int i = 0; i < CHUNK; i++) {
        RowColumns of = chunk.columns[i];
        SnapshotHandle handle = of == null ? null : of.handle(chunk.places[i]);
        if (handle != null) {
          all.add(handle);
        }
      }
    }
    return all;
  }

  /** These rows with one more, or with another in its place. */
  public TaskRows plus(TaskProgress row) {
    Edit edit = edit(1);
    edit.put(row);
    return edit.done();
  }

  /** Begins several changes, about so many. */
  public Edit edit(int expected) {
    return new Edit(this, expected);
  }

  /** Changes on their way to the next version; of the method that began them. */
  public static final class Edit {
    private final RowColumns fresh;
    private Chunk[] chunks;
    private final boolean[] copied;
    private int size;
    private long sum;
    private boolean done;

    private Edit(TaskRows from, int expected) {
      this.fresh = new RowColumns(expected);
      this.chunks = from.chunks.clone();
      this.copied = new boolean[JobGraph.MAX_TASKS / CHUNK + 1];
      this.size = from.size;
      this.sum = from.sum;
    }

    /** As it is now. */
    public @Nullable TaskProgress get(int task) {
      return at(chunks, task);
    }

    /** Sets a task's row; the task is one that a graph can have. */
    public void put(TaskProgress row) {
      if (done) {
        throw new IllegalStateException("the rows are made already");
      }
      if (row.task() < 0 || row.task() >= JobGraph.MAX_TASKS) {
        throw new IllegalArgumentException("no graph has a task " + row.task());
      }
      TaskProgress old = at(chunks, row.task());
      own(row.task() / CHUNK).set(row.task(), fresh, fresh.add(row));
      sum += row.stateHash();
      if (old == null) {
        size++;
      } else {
        sum -= old.stateHash();
      }
    }

    /** The next version; ends the changes. */
    public TaskRows done() {
      done = true;
      fresh.trim();
      return new TaskRows(chunks, size, sum);
    }

    private Chunk own(int index) {
      int before = chunks.length;
      if (index >= before) {
        chunks = Arrays.copyOf(chunks, index + 1);
        for (int i = before; i <= index; i++) {
          chunks[i] = Chunk.empty();
          copied[i] = true;
        }
      } else if (!copied[index]) {
        chunks[index] = chunks[index].copy();
        copied[index] = true;
      }
      return chunks[index];
    }
  }

  private static @Nullable TaskProgress at(Chunk[] chunks, int task) {
    Chunk chunk = chunkOf(chunks, task);
    return chunk == null ? null : chunk.get(task);
  }

  private static @Nullable Chunk chunkOf(Chunk[] chunks, int task) {
    return task < 0 || task / CHUNK >= chunks.length ? null : chunks[task / CHUNK];
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof TaskRows rows
        && size == rows.size
        && sum == rows.sum
        && (chunks == rows.chunks || values().equals(rows.values()));
  }

  @Override
  public int hashCode() {
    return Long.hashCode(sum);
  }

  @Override
  public String toString() {
    return values().toString();
  }
}
