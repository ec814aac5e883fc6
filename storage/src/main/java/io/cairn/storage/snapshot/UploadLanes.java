package io.cairn.storage.snapshot;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.stream.Stream;

/**
 * Limits how many large uploads run at once, without letting them hold up smaller ones. Each upload
 * has buffers of several megabytes in the client of the blob store.
 *
 * <p>Uploads of a similar size share a <i>lane</i>, and take their turns in the order of their
 * arrival. An upload thus waits only for uploads that are at most 32 times as large. The smallest
 * uploads need no turn. This class is thread-safe.
 */
final class UploadLanes {
  /** The sizes above which an upload belongs to the first, the second and the third lane. */
  private static final long[] ABOVE_BYTES = {1L << 20, 32L << 20, 1L << 30};

  /** A waiting upload notices within this time that it has been cancelled. */
  private static final long WAIT_MILLIS = 50;

  private final int width;

  /** The running uploads of each lane, followed by the waiting ones. This object guards them. */
  private final List<List<Turn>> lanes =
      Stream.<List<Turn>>generate(ArrayList::new).limit(ABOVE_BYTES.length).toList();

  /** Creates lanes that each run this many uploads at once. */
  UploadLanes(int width) {
    this.width = width;
  }

  /** Returns the turn of a group that has no size yet. */
  Turn turnOf(SegmentGroup group) {
    return new Turn(group);
  }

  /** One group's place in the lanes. Only the group's thread may use it. */
  final class Turn implements AutoCloseable {
    private final SegmentGroup group;

    /** The index of the group's lane, or -1 if it has none. */
    private int lane = -1;

    private Turn(SegmentGroup group) {
      this.group = group;
    }

    boolean isSmall() {
      return lane < 0;
    }

    /**
     * Waits until the group may grow to this size.
     *
     * @throws CancellationException if the group is cancelled meanwhile
     */
    void awaitRoomFor(long bytes) {
      int needed = (int) Arrays.stream(ABOVE_BYTES).filter(above -> bytes > above).count() - 1;
      if (needed <= lane) {
        return;
      }
      synchronized (UploadLanes.this) {
        close();
        lane = needed;
        lanes.get(lane).add(this);
        try {
          while (lanes.get(lane).indexOf(this) >= width) {
            group.pause(0);
            UploadLanes.this.wait(WAIT_MILLIS);
          }
        } catch (InterruptedException e) {
          Thread.currentThread().interrupt();
          throw new CancellationException("upload of " + group.key() + " was interrupted");
        }
      }
    }

    @Override
    public void close() {
      synchronized (UploadLanes.this) {
        if (lane >= 0) {
          lanes.get(lane).remove(this);
          lane = -1;
          UploadLanes.this.notifyAll();
        }
      }
    }
  }
}
