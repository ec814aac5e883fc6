package io.cairn.coordinator.protocol.snapshot;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The progress of a checkpoint's tasks, indexed by task number. Each task's {@link TaskProgress} is
 * called a row. The sum of the rows' hashes is kept too. This class is immutable.
 *
 * <p>Rows that were added together are stored in one {@link RowColumns}, which is shared by all
 * copies that are later derived from this instance. The index from tasks to rows is divided into
 * chunks. A change copies one chunk and the list of chunks, and an {@link Edit} with many changes
 * copies each chunk only once.
 */
public final class TaskRows {
  /** The maximum number of tasks in a job. */
  public static final int MAX_TASKS = 10_000;

  private static final int CHUNK = 64;
  private static final TaskRows EMPTY = new TaskRows(new Chunk[0], 0, 0);

  private final Chunk[] chunks;
  private final int size;
  private final long sum;

  /** The positions of the rows of consecutive tasks. */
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

  /** Returns the instance without rows. */
  public static TaskRows empty() {
    return EMPTY;
  }

  /** Returns the task's row, or null if it has none. */
  public @Nullable TaskProgress get(int task) {
    return at(chunks, task);
  }

  /** Returns whether the task has acknowledged, without creating an object for its row. */
  public boolean isAcked(int task) {
    Chunk chunk = chunkOf(chunks, task);
    return chunk != null && chunk.isAcked(task);
  }

  /** Returns whether the task has a row. */
  public boolean contains(int task) {
    return get(task) != null;
  }

  /** Returns the number of rows. */
  public int size() {
    return size;
  }

  /** Returns the sum of the rows' hashes. */
  public long sum() {
    return sum;
  }

  /** Returns the rows in task order. */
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

  /**
   * Returns the snapshot locations of the tasks that have acknowledged, in task order. It creates
   * no objects for their rows.
   */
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

  /** Returns a copy with this row, which replaces any earlier row of its task. */
  public TaskRows plus(TaskProgress row) {
    Edit edit = edit(1);
    edit.put(row);
    return edit.done();
  }

  /** Begins a batch of about {@code expected} changes. */
  public Edit edit(int expected) {
    return new Edit(this, expected);
  }

  /**
   * A batch of changes that produces the next version of the rows. An instance must not be used
   * outside the method that created it.
   */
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
      this.copied = new boolean[MAX_TASKS / CHUNK + 1];
      this.size = from.size;
      this.sum = from.sum;
    }

    /** Returns the task's row, including the changes so far. */
    public @Nullable TaskProgress get(int task) {
      return at(chunks, task);
    }

    /** Sets a task's row. The task's number must be below {@link #MAX_TASKS}. */
    public void put(TaskProgress row) {
      if (done) {
        throw new IllegalStateException("this edit has already ended");
      }
      if (row.task() < 0 || row.task() >= MAX_TASKS) {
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

    /** Ends the batch and returns the next version. */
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
