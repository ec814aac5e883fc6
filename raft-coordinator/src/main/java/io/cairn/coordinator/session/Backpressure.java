package io.cairn.coordinator.session;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Protects the leader from agents that send faster than the leader can write to the Raft log. For
 * each agent, this class counts the messages that have arrived but are not finished yet. A message
 * that must be written to the log, called a report, is finished when that write is committed or has
 * failed. When an agent's count reaches a limit, the leader stops reading from that agent's socket.
 * Reading resumes when the count has fallen to half the limit. No message is dropped, because the
 * unread data waits in the network buffers and, once those are full, in the agent.
 *
 * <p>Refusing a report or closing the connection would only add load, because the agent would
 * reconnect and send everything again. While a socket is not read, the agent's heartbeats cannot
 * arrive. So the leader does not count that time against the agent, which would otherwise be
 * declared lost.
 *
 * <p>After reading stops, Netty may still deliver up to 64 KiB from its last read. This class is
 * thread-safe.
 */
public final class Backpressure {
  /**
   * The maximum number of unfinished messages from one agent. A well-behaved agent stays far below
   * this limit, because it stops sending reports while 4 of them are unconfirmed.
   */
  static final int MAX_MESSAGES = 128;

  /**
   * The maximum total size of one agent's unfinished messages. It is twice the maximum size of a
   * frame.
   */
  static final long MAX_BYTES = 8L << 20;

  /**
   * The maximum total size of the unfinished messages of all agents. It corresponds to about
   * 300,000 acks of 200 bytes.
   */
  static final long MAX_TOTAL_BYTES = 64L << 20;

  private final Limits limits;
  private final Set<Share> waitForOthers = new LinkedHashSet<>();
  private long totalBytes;
  private long heldShares;
  private long pushBacks;

  /**
   * The limits on unfinished messages.
   *
   * @param messages the maximum number of messages from one agent
   * @param bytes the maximum number of bytes from one agent
   * @param totalBytes the maximum number of bytes from all agents together
   */
  public record Limits(int messages, long bytes, long totalBytes) {
    /** The limits for production. */
    public static final Limits DEFAULT = new Limits(MAX_MESSAGES, MAX_BYTES, MAX_TOTAL_BYTES);

    /** Checks that the limits always let one message through. */
    public Limits {
      if (messages < 2 || bytes < 2 || totalBytes < 2) {
        throw new IllegalArgumentException(messages + ", " + bytes + ", " + totalBytes);
      }
    }
  }

  Backpressure(Limits limits) {
    this.limits = limits;
  }

  /**
   * Starts counting for one connection. {@code reading} is called under this object's lock whenever
   * reading should stop or resume.
   */
  Share open(Consumer<Boolean> reading) {
    return new Share(reading);
  }

  synchronized long totalBytes() {
    return totalBytes;
  }

  /**
   * Returns the current backpressure statistics. The given number of sessions is copied into the
   * result.
   */
  synchronized SessionLoad load(long sessions) {
    return new SessionLoad(sessions, heldShares, totalBytes, pushBacks);
  }

  /** Counts the unfinished messages of one connection. */
  final class Share {
    private final Consumer<Boolean> reading;
    private int messages;
    private long bytes;
    private boolean held;

    private Share(Consumer<Boolean> reading) {
      this.reading = reading;
    }

    /** Records that a message of this size has arrived. */
    void came(long size) {
      synchronized (Backpressure.this) {
        messages++;
        bytes += size;
        totalBytes += size;
        if (totalBytes >= limits.totalBytes()) {
          waitForOthers.add(this);
          hold();
        } else if (messages >= limits.messages() || bytes >= limits.bytes()) {
          hold();
        }
      }
    }

    /** Records that a message of this size is finished. */
    void settled(long size) {
      synchronized (Backpressure.this) {
        messages--;
        bytes -= size;
        totalBytes -= size;
        resume();
        if (totalBytes <= limits.totalBytes() / 2) {
          List<Share> all = new ArrayList<>(waitForOthers);
          waitForOthers.clear();
          all.forEach(Share::resume);
        }
      }
    }

    /** Returns whether reading is stopped. Missing heartbeats are then not the agent's fault. */
    boolean isHeld() {
      synchronized (Backpressure.this) {
        return held;
      }
    }

    private void hold() {
      if (!held) {
        held = true;
        heldShares++;
        pushBacks++;
        reading.accept(false);
      }
    }

    private void resume() {
      boolean enoughSettled = messages <= limits.messages() / 2 && bytes <= limits.bytes() / 2;
      if (held && enoughSettled && !waitForOthers.contains(this)) {
        held = false;
        heldShares--;
        reading.accept(true);
      }
    }
  }
}
