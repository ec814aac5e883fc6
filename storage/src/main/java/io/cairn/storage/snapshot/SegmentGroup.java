package io.cairn.storage.snapshot;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/**
 * A group of snapshots that are uploaded together into the same <i>segment</i>, which is a large
 * file in the blob store. The snapshots are called the group's <i>members</i>. Each member has a
 * future for the result of its upload.
 *
 * <p>One worker thread writes the group, and any thread may cancel it. If both {@link #cancel} and
 * {@link #complete} are called, only the first call takes effect.
 */
final class SegmentGroup {

  private final SegmentKey key;
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition changed = lock.newCondition();
  private final List<UploadMember> members = new ArrayList<>();
  private boolean cancelled;
  private boolean completed;

  SegmentGroup(UploadMember first) {
    key = first.key();
    members.add(first);
  }

  SegmentKey key() {
    return key;
  }

  /** Returns a copy of the member list, in the order in which the members joined. */
  List<UploadMember> members() {
    lock.lock();
    try {
      return List.copyOf(members);
    } finally {
      lock.unlock();
    }
  }

  /** Adds a member. */
  void join(UploadMember member) {
    lock.lock();
    try {
      members.add(member);
    } finally {
      lock.unlock();
    }
  }

  /**
   * Removes a member. If the group has been cancelled, the member is cancelled together with the
   * group instead, and this method returns false.
   */
  boolean remove(UploadMember member) {
    lock.lock();
    try {
      return !cancelled && members.remove(member);
    } finally {
      lock.unlock();
    }
  }

  /**
   * Completes the members' futures. The results must be in the same order as the members. Returns
   * false if the group has already been cancelled.
   */
  boolean complete(List<StoredSnapshot> results) {
    List<UploadMember> winners;
    lock.lock();
    try {
      if (cancelled) {
        return false;
      }
      completed = true;
      winners = List.copyOf(members);
    } finally {
      lock.unlock();
    }
    for (int i = 0; i < winners.size(); i++) {
      winners.get(i).future().complete(results.get(i));
    }
    return true;
  }

  /** Fails all members that have not already been completed or cancelled. */
  void fail(Throwable failure) {
    members().forEach(member -> member.future().completeExceptionally(failure));
  }

  /**
   * Cancels the group and wakes its worker.
   *
   * @return the members whose futures the caller must cancel. The list is empty if the group was
   *     already completed or cancelled.
   */
  List<UploadMember> cancel() {
    lock.lock();
    try {
      if (completed || cancelled) {
        return List.of();
      }
      cancelled = true;
      changed.signalAll();
      return List.copyOf(members);
    } finally {
      lock.unlock();
    }
  }

  boolean isCancelled() {
    lock.lock();
    try {
      return cancelled;
    } finally {
      lock.unlock();
    }
  }

  /**
   * Waits for the given time.
   *
   * @throws CancellationException as soon as the group is cancelled
   */
  void pause(long nanos) {
    lock.lock();
    try {
      long deadline = System.nanoTime() + nanos;
      long left = nanos;
      while (!cancelled && left > 0) {
        changed.await(left, TimeUnit.NANOSECONDS);
        left = deadline - System.nanoTime();
      }
      if (cancelled) {
        throw new CancellationException("upload of " + key + " was cancelled");
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new CancellationException("upload of " + key + " was interrupted");
    } finally {
      lock.unlock();
    }
  }
}
