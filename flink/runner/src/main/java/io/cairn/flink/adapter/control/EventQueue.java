package io.cairn.flink.adapter.control;

import io.cairn.flink.adapter.control.Message.Kind;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.Optional;
import java.util.function.LongPredicate;
import org.apache.flink.util.FlinkRuntimeException;
import org.jspecify.annotations.Nullable;

/**
 * The events that coordinators have sent to one subtask, in their order with the announcements of
 * checkpoints. An event that precedes an announcement is part of that checkpoint, so the subtask
 * handles it before its snapshot. A later event is held until the subtask has taken the snapshot,
 * or the checkpoint is over. This class is thread-safe.
 */
final class EventQueue {
  /** The limit on the total size of the events. The job fails above it. */
  static final long MAX_BYTES = 256L << 20;

  private final Deque<Message> queue = new ArrayDeque<>();
  private long bytes;
  private long lastAnnounced;
  private volatile int announcements;

  /** Adds an event or an announcement. */
  synchronized void add(Message message) {
    bytes += message.payload().length;
    if (bytes > MAX_BYTES) {
      throw new FlinkRuntimeException(
          "more than %d MiB of events from coordinators wait for this subtask"
              .formatted(MAX_BYTES >> 20));
    }
    queue.add(message);
    if (message.kind() == Kind.CHECKPOINT) {
      lastAnnounced = message.number();
      announcements = announcements + 1;
      notifyAll();
    }
  }

  /** Removes and returns the next event, or returns null if there is none or it is held. */
  synchronized @Nullable Message poll() {
    Message next = queue.peek();
    if (next == null || next.kind() == Kind.CHECKPOINT) {
      return null;
    }
    bytes -= next.payload().length;
    return queue.remove();
  }

  /** Returns whether the subtask knows of a checkpoint whose barrier has yet to arrive. */
  boolean hasAnnouncement() {
    return announcements > 0;
  }

  /**
   * Waits for a checkpoint's announcement, and releases the events that earlier ones have held. The
   * wait is short, because the announcement was sent before the barrier.
   */
  synchronized void awaitAnnouncement(long checkpointId) throws InterruptedException {
    while (lastAnnounced < checkpointId) {
      wait();
    }
    release(id -> id < checkpointId);
  }

  /** Returns a checkpoint's announcement, unless the checkpoint is over. */
  synchronized Optional<Announcement> announcement(long checkpointId) {
    return queue.stream()
        .filter(message -> message.kind() == Kind.CHECKPOINT && message.number() == checkpointId)
        .findFirst()
        .map(message -> Announcement.decode(message.payload()));
  }

  /** Lets the events pass the announcements of these checkpoints. */
  synchronized void release(LongPredicate checkpoints) {
    int left = announcements;
    for (Iterator<Message> all = queue.iterator(); all.hasNext(); ) {
      Message next = all.next();
      if (next.kind() == Kind.CHECKPOINT && checkpoints.test(next.number())) {
        bytes -= next.payload().length;
        left--;
        all.remove();
      }
    }
    announcements = left;
  }
}
