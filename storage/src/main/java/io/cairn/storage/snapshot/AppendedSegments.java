package io.cairn.storage.snapshot;

import io.cairn.storage.blob.AppendingStore;
import io.cairn.storage.blob.BlobStore;
import io.cairn.storage.blob.OpenFile;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiPredicate;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The <i>open segments</i> of an agent, at most one for each attempt of a job. The uploads of
 * frequent checkpoints append to it and sync it, instead of creating and closing a file. This class
 * is thread-safe.
 *
 * <p>The {@link AppendRule} says which uploads may share a segment. What a replaced attempt appends
 * is never acknowledged, and changes no earlier byte.
 *
 * <p>HDFS lets a writer go on after its file has been deleted. The files are therefore looked for
 * every few seconds and after closing. No upload builds on a snapshot with a segment that was not
 * found.
 */
final class AppendedSegments {
  /** A snapshot with more new bytes than these 8 MiB gains little, and would hold up the others. */
  static final long MAX_APPEND_BYTES = 8L << 20;

  /** A segment is deleted only as a whole, so it ends after 64 MiB or 30 s. */
  private static final long MAX_BYTES = 64L << 20;

  private static final long MAX_NANOS = TimeUnit.SECONDS.toNanos(30);

  /** The pause between two looks at a segment. One that has been unused for so long is closed. */
  private static final long LOOK_MILLIS = 2_000;

  /** A directory that cannot have open files is tried again after this time. */
  private static final long REFUSED_NANOS = TimeUnit.MINUTES.toNanos(10);

  /** A loss matters only until the next completed checkpoint, so few are remembered. */
  private static final int MAX_LOST = 1_024;

  private static final long WAIT_MILLIS = 50;
  private static final Logger LOG = LoggerFactory.getLogger(AppendedSegments.class);

  private final BlobStore store;
  private final Executor background;
  private final LongSupplier nanoClock;
  private final Map<Attempt, Slot> slots = new ConcurrentHashMap<>();
  private final Set<String> lost = Collections.synchronizedSet(new LinkedHashSet<>());
  private final AtomicBoolean watching = new AtomicBoolean();
  private final CountDownLatch closed = new CountDownLatch(1);

  private record Attempt(String jobRoot, long number) {}

  /** The place of an attempt's segment. Only the holder of the permit may change it. */
  private static final class Slot {
    final Semaphore permit = new Semaphore(1);
    volatile @Nullable Segment segment;
    boolean refused;
    long usedNanos;
  }

  /** Creates an instance. It closes and looks for files on threads of {@code background}. */
  AppendedSegments(BlobStore store, Executor background, LongSupplier nanoClock) {
    this.store = store;
    this.background = background;
    this.nanoClock = nanoClock;
  }

  /**
   * Waits for the attempt's segment, and returns it for the group whose first request is given. The
   * result is null if the store cannot append.
   */
  @Nullable SegmentTarget begin(SegmentKey key, UploadRequest first, SegmentOutput.Gate gate)
      throws IOException {
    if (!AppendingStore.mayAppend(store)) {
      return null;
    }
    if (watching.compareAndSet(false, true)) {
      background.execute(this::watch);
    }
    Slot slot = acquire(new Attempt(first.jobRoot(), first.attempt()), gate);
    SegmentTarget turn = null;
    try {
      Segment segment = slot.segment;
      if (segment != null && !segment.takes(key, first)) {
        end(slot, true);
        segment = null;
      }
      if (segment == null && !slot.refused) {
        segment = create(key);
        slot.segment = segment;
        slot.refused = segment == null;
        slot.usedNanos = nanoClock.getAsLong();
      }
      if (segment != null) {
        segment.checkpointId = first.checkpointId();
        turn = new Turn(slot, segment, gate);
      }
      return turn;
    } finally {
      if (turn == null) {
        slot.permit.release();
      }
    }
  }

  @SuppressWarnings("ReferenceEquality")
  private Slot acquire(Attempt attempt, SegmentOutput.Gate gate) {
    try {
      while (true) {
        Slot slot = slots.computeIfAbsent(attempt, absent -> new Slot());
        if (slot.permit.tryAcquire(WAIT_MILLIS, TimeUnit.MILLISECONDS)) {
          if (slots.get(attempt) == slot) {
            return slot;
          }
          slot.permit.release();
        }
        gate.pass(0); // This throws if the group has been cancelled.
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new CancellationException("the upload of " + attempt + " was interrupted");
    }
  }

  private @Nullable Segment create(SegmentKey key) throws IOException {
    String path = key.newSegmentPath(AppendingStore.MARK);
    Optional<OpenFile> file = AppendingStore.createOpen(store, key.jobRoot() + "/" + path);
    try {
      return file.isEmpty() ? null : new Segment(key.jobRoot(), path, file.get());
    } catch (IOException | RuntimeException e) {
      file.get().abort();
      throw e;
    }
  }

  /** Returns whether one of a job's segments has been deleted while it was open. */
  boolean isAnyLost(String jobRoot, List<String> segments) {
    return !lost.isEmpty() && segments.stream().anyMatch(one -> lost.contains(jobRoot + "/" + one));
  }

  /** Closes the segments of a job's attempts up to the given one, unless they are being written. */
  void endAttempts(String jobRoot, long last) {
    endIf((attempt, slot) -> attempt.jobRoot().equals(jobRoot) && attempt.number() <= last);
  }

  private void endIf(BiPredicate<Attempt, Slot> isOver) {
    slots.forEach(
        (attempt, slot) -> {
          if (slot.permit.tryAcquire()) {
            try {
              if (isOver.test(attempt, slot)) {
                slots.remove(attempt, slot);
                end(slot, true);
              }
            } finally {
              slot.permit.release();
            }
          }
        });
  }

  /** Closes the slot's segment in the background. {@code whole} says that no entry is cut off. */
  private void end(Slot slot, boolean whole) {
    Segment segment = slot.segment;
    slot.segment = null;
    if (segment != null) {
      try {
        background.execute(() -> segment.end(whole));
      } catch (RejectedExecutionException e) {
        LOG.debug("{} stays open, because the uploader has been closed", segment.blobPath);
      }
    }
  }

  private void watch() {
    try {
      while (!closed.await(LOOK_MILLIS, TimeUnit.MILLISECONDS)) {
        look();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Closes the unused segments, and looks whether the others still exist. */
  void look() {
    long now = nanoClock.getAsLong();
    long unusedNanos = TimeUnit.MILLISECONDS.toNanos(LOOK_MILLIS);
    endIf((attempt, slot) -> now - slot.usedNanos >= (slot.refused ? REFUSED_NANOS : unusedNanos));
    for (Slot slot : slots.values()) {
      Segment segment = slot.segment;
      if (segment != null) {
        segment.lookFor();
      }
    }
  }

  /** Begins to close all segments. */
  void close() {
    closed.countDown();
    endIf((attempt, slot) -> true);
  }

  private final class Segment {
    private final String blobPath;
    private final OpenFile file;
    private final SegmentOutput out;
    private final long begunNanos = nanoClock.getAsLong();
    private SegmentOutput.Gate gate = bytes -> {};

    /** The last checkpoint that was allowed to append. */
    private long checkpointId;

    /** Whether an ack may name this segment. */
    private volatile boolean synced;

    Segment(String jobRoot, String path, OpenFile file) throws IOException {
      this.blobPath = jobRoot + "/" + path;
      this.file = file;
      this.out = new SegmentOutput(path, file, bytes -> gate.pass(bytes), SegmentFormat.OPEN_MAGIC);
    }

    /**
     * A segment ends between two checkpoints, so that the next base of every task names its
     * successor.
     */
    boolean takes(SegmentKey key, UploadRequest request) {
      StoredSnapshot base = request.base();
      List<String> ofBase = base == null ? List.of() : base.segments();
      if (lost.contains(blobPath)
          || key.storesAcks() != out.path().contains(AckRecord.MARK)
          || !AppendRule.allows(out.path(), checkpointId, request.checkpointId(), ofBase)) {
        return false;
      }
      return request.checkpointId() == checkpointId
          ? out.position() < 2 * MAX_BYTES
          : out.position() < MAX_BYTES && nanoClock.getAsLong() - begunNanos < MAX_NANOS;
    }

    void end(boolean whole) {
      gate = bytes -> {};
      try {
        if (whole) {
          out.finish();
        }
        file.close();
      } catch (IOException e) {
        LOG.info("{} cannot be closed, but its synced bytes stay: {}", blobPath, e.toString());
        file.abort();
      }
      if (synced) {
        lookFor();
        return;
      }
      try {
        store.delete(blobPath);
      } catch (IOException e) {
        LOG.warn("could not remove {}, left as an orphan: {}", blobPath, e.toString());
      }
    }

    void lookFor() {
      try {
        if (!store.exists(blobPath) && lost.add(blobPath)) {
          LOG.info("{} has been deleted, so no upload builds on it", blobPath);
          synchronized (lost) {
            if (lost.size() > MAX_LOST) {
              lost.remove(lost.iterator().next());
            }
          }
        }
      } catch (IOException e) {
        LOG.debug("cannot look for {}: {}", blobPath, e.toString());
      }
    }
  }

  /** One group's use of a segment. It holds the permit of the slot until it ends. */
  private final class Turn implements SegmentTarget {
    private final Slot slot;
    private final Segment segment;
    private final long start;
    private long end;
    private boolean over;

    Turn(Slot slot, Segment segment, SegmentOutput.Gate gate) {
      this.slot = slot;
      this.segment = segment;
      this.start = segment.out.position();
      segment.gate = gate;
    }

    @Override
    public long position() {
      return segment.out.position() - start;
    }

    @Override
    public SnapshotIndex.Block appendBlock(byte[] content, int length) throws IOException {
      var entry = segment.out.append(SegmentFormat.Kind.BLOCK, content, length);
      return new SnapshotIndex.Block(lastSegment(), entry.offset(), length, entry.crc32c());
    }

    @Override
    public SegmentFormat.Entry appendIndex(byte[] content) throws IOException {
      return segment.out.append(SegmentFormat.Kind.INDEX, content, content.length);
    }

    @Override
    public void appendAcks(byte[] content) throws IOException {
      var unused = segment.out.append(SegmentFormat.Kind.ACKS, content, content.length);
    }

    @Override
    public String lastSegment() {
      return segment.out.path();
    }

    @Override
    public Map<String, Long> lengths() {
      return Map.of(lastSegment(), end);
    }

    @Override
    public void close() throws IOException {
      segment.out.pad();
      end = segment.out.position();
      segment.file.sync();
      if (lost.contains(segment.blobPath)) {
        throw new NoSuchFileException(segment.blobPath, null, "was deleted while it was open");
      }
      segment.synced = true;
      release();
    }

    @Override
    public void remove() {
      if (!over) {
        end(slot, false);
        release();
      }
    }

    private void release() {
      over = true;
      slot.usedNanos = nanoClock.getAsLong();
      slot.permit.release();
    }
  }
}
