package io.cairn.storage.snapshot;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Holds the queued requests to upload snapshots, and assigns them to groups. A {@link SegmentGroup
 * group} is a set of requests, called its <i>members</i>, that one worker thread writes into the
 * same file in the blob store. Requests can be in the same group only if they have the same {@link
 * SegmentKey key}, which identifies their job and checkpoint. A group can accept further members
 * while it is being written.
 *
 * <p>This class is thread-safe. It uses one lock, which is never held for long.
 */
final class UploadQueue {

  /** The maximum number of queued requests: 1,000 tasks times 64 concurrent checkpoints. */
  static final int MAX_WAITING = 64_000;

  /** The most groups at once, each of which has a thread. That is enough for 128 busy jobs. */
  private static final int MAX_WRITING = 256;

  private final int groupsPerKey;
  private final ArrayDeque<UploadMember> waiting = new ArrayDeque<>();
  private final Set<SegmentGroup> writing = new HashSet<>();
  private final Map<SegmentKey, SegmentGroup> accepting = new HashMap<>();
  private final Map<SegmentKey, Integer> writingByKey = new HashMap<>();
  private boolean closed;

  /** Creates a queue that lets each checkpoint write this many groups at once. */
  UploadQueue(int groupsPerKey) {
    this.groupsPerKey = groupsPerKey;
  }

  /**
   * Queues requests at once, so that those with the same key share a group. If the queue is closed,
   * they are cancelled.
   *
   * @throws RejectedExecutionException if the queue is full
   */
  void submit(List<UploadMember> members) {
    synchronized (this) {
      if (!closed && waiting.size() >= MAX_WAITING) {
        throw new RejectedExecutionException(MAX_WAITING + " uploads are already waiting");
      }
      if (!closed) {
        waiting.addAll(members);
        notifyAll();
        return;
      }
    }
    members.forEach(UploadMember::cancel);
  }

  /** Returns the number of requests that are queued or being written. */
  synchronized int size() {
    int members = waiting.size();
    for (SegmentGroup group : writing) {
      members += group.members().size();
    }
    return members;
  }

  /**
   * Waits for a request that cannot join an existing group and whose checkpoint may have another
   * one. Starts a new group with the oldest such request. Returns null once the queue is closed.
   */
  synchronized @Nullable SegmentGroup take() throws InterruptedException {
    while (!closed) {
      for (Iterator<UploadMember> members = waiting.iterator(); members.hasNext(); ) {
        UploadMember first = members.next();
        if (writing.size() < MAX_WRITING
            && !accepting.containsKey(first.key())
            && writingByKey.getOrDefault(first.key(), 0) < groupsPerKey) {
          members.remove();
          SegmentGroup group = new SegmentGroup(first);
          writing.add(group);
          writingByKey.merge(group.key(), 1, Integer::sum);
          accepting.put(group.key(), group);
          return group;
        }
      }
      wait();
    }
    return null;
  }

  /**
   * Lets a group accept members again when its upload is retried. This has no effect if another
   * group with the same key is already accepting members.
   */
  synchronized void accept(SegmentGroup group) {
    accepting.putIfAbsent(group.key(), group);
  }

  /** Stops the group from accepting members. Later requests with its key start a new group. */
  synchronized void stopAccepting(SegmentGroup group) {
    if (accepting.remove(group.key(), group)) {
      notifyAll();
    }
  }

  /**
   * Takes the oldest queued request that has the same key as the group, adds it to the group, and
   * returns it. If there is no such request, this method returns null and stops the group from
   * accepting members.
   */
  synchronized @Nullable UploadMember joinNext(SegmentGroup group) {
    if (accepting.get(group.key()) == group && !group.isCancelled()) {
      for (Iterator<UploadMember> members = waiting.iterator(); members.hasNext(); ) {
        UploadMember member = members.next();
        if (member.key().equals(group.key())) {
          members.remove();
          group.join(member);
          return member;
        }
      }
    }
    stopAccepting(group);
    return null;
  }

  /** Moves a member that is too large for its group back to the head of the queue. */
  synchronized void putBack(SegmentGroup group, UploadMember member) {
    stopAccepting(group);
    // If the group has been cancelled in the meantime, the member is cancelled too.
    if (group.remove(member)) {
      waiting.addFirst(member);
      notifyAll();
    }
  }

  /** Removes a group that has completed, failed or been cancelled. */
  synchronized void done(SegmentGroup group) {
    stopAccepting(group);
    writing.remove(group);
    writingByKey.computeIfPresent(group.key(), (key, count) -> count == 1 ? null : count - 1);
    if (!waiting.isEmpty()) {
      notifyAll();
    }
  }

  /** Cancels all queued and running uploads whose key matches the predicate. */
  void cancelIf(Predicate<SegmentKey> which) {
    List<UploadMember> cancelled = new ArrayList<>();
    synchronized (this) {
      for (Iterator<UploadMember> members = waiting.iterator(); members.hasNext(); ) {
        UploadMember member = members.next();
        if (which.test(member.key())) {
          members.remove();
          cancelled.add(member);
        }
      }
      for (SegmentGroup group : writing) {
        if (which.test(group.key())) {
          cancelled.addAll(group.cancel());
        }
      }
    }
    // Cancel the futures outside the lock, because their callbacks may run on this thread.
    cancelled.forEach(UploadMember::cancel);
  }

  /** Cancels all uploads, including any that are submitted later. */
  void close() {
    synchronized (this) {
      closed = true;
      notifyAll();
    }
    cancelIf(key -> true);
  }
}
