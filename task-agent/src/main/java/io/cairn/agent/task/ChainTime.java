package io.cairn.agent.task;

import io.cairn.api.EventClock;
import java.util.ArrayList;
import java.util.List;

/**
 * The watermark of a chain: what its senders have promised together, or its source has, and how
 * much of that is passed on. Of the chain's thread. In a job without event time nothing is ever
 * promised.
 *
 * <p>Nothing of it is kept in checkpoints but for {@link GroupTimes} and {@link SourceTime}: after
 * a restore each source sends its watermark again, behind the records that come first.
 */
final class ChainTime {
  private final TaskCode first;
  private final ChainOutputs outputs;
  private final List<ChainMachine.Role> roles;
  private final List<ReportedWatermark> ports = new ArrayList<>();
  private final WatermarkCombiner all = new WatermarkCombiner(ports);

  /** The ports of the second of two streams. */
  private final List<ReportedWatermark> secondPorts = new ArrayList<>();

  private final WatermarkCombiner seconds = new WatermarkCombiner(secondPorts);
  private long promised = WatermarkValues.UNKNOWN;
  private long idleAsOf = WatermarkValues.ACTIVE;

  /**
   * Knows nothing yet.
   *
   * @param first the only operator of the chain for which time can mean anything
   * @param roles of all who send to it; empty: it begins with a source
   */
  ChainTime(TaskCode first, ChainOutputs outputs, List<ChainMachine.Role> roles) {
    this.first = first;
    this.outputs = outputs;
    this.roles = List.copyOf(roles);
    for (ChainMachine.Role role : roles) {
      ReportedWatermark port = new ReportedWatermark();
      ports.add(port);
      if (role.isBroadcast()) {
        port.watermark(WatermarkValues.END); // nobody waits for it
      } else if (role.isSecond()) {
        secondPorts.add(port);
      }
    }
  }

  /**
   * A step of the chain begins.
   *
   * @param wallMillis since 1970
   */
  void step(long wallMillis) {
    if (ports.isEmpty()) {
      return;
    }
    long limit = FutureTimestamps.limitAt(wallMillis, first.maxAheadMillis());
    all.step(wallMillis, limit);
    seconds.step(wallMillis, limit);
    if (all.watermark() != promised) {
      combined();
    }
  }

  /**
   * A sender has sent a watermark.
   *
   * @param idle as for {@link #idle}, or {@link WatermarkValues#ACTIVE}
   */
  void arrived(int port, long time, long idle) {
    if (!roles.get(port).isBroadcast()) {
      ports.get(port).watermark(time);
      if (idle != WatermarkValues.ACTIVE) {
        ports.get(port).idleAsOf(idle);
      }
      changed(port);
    }
  }

  /** A sender had nothing to read as of this time, in milliseconds since 1970. */
  void idle(int port, long asOfMillis) {
    if (!roles.get(port).isBroadcast()) {
      ports.get(port).idleAsOf(asOfMillis);
      changed(port);
    }
  }

  private void changed(int port) {
    if (roles.get(port).isSecond()) {
      seconds.combine();
    }
    all.combine();
    combined();
  }

  private void combined() {
    if (!secondPorts.isEmpty()) {
      first.timeOfOther(Math.max(seconds.watermark(), all.watermark()));
    }
    reached(all.watermark(), all.idleAsOf());
  }

  /**
   * All senders have promised this watermark, or the source has.
   *
   * @param idle as of when all input was idle; see {@link WatermarkValues}
   */
  void reached(long time, long idle) {
    promised = time;
    idleAsOf = idle;
    if (WatermarkValues.isKnown(time)) {
      first.time(time);
    }
  }

  /**
   * By how much a sender is ahead of the slowest active one; 0 if either has sent no watermark. An
   * idle sender is never ahead, because its proofs have to be read.
   */
  long ahead(int port) {
    ReportedWatermark sender = ports.get(port);
    boolean active = !sender.hasEnded() && sender.idleAsOf() == WatermarkValues.ACTIVE;
    return active && EventClock.isKnown(sender.watermark()) && EventClock.isKnown(all.leastActive())
        ? sender.watermark() - all.leastActive()
        : 0;
  }

  /**
   * How far it has come, for people. Any thread, a moment old.
   *
   * @param part the split of the chain's source that holds the watermark back
   */
  ChainWatermark report(String part) {
    boolean idle = idleAsOf != WatermarkValues.ACTIVE;
    long millis = promised;
    int slowest = ports.isEmpty() ? -1 : Math.max(0, all.slowest());
    return new ChainWatermark(
        idle && millis == WatermarkValues.UNKNOWN ? WatermarkValues.SILENT : millis,
        slowest,
        part,
        idle,
        first.maxAheadMillis());
  }

  /** Whether it has made something due, before which no record is read. */
  boolean isDue() {
    return first.isDue();
  }

  /**
   * Sends the watermark on behind what was emitted, once all that it has made due is. The chain is
   * idle for its receivers only if its operator has no results left that they must wait for.
   *
   * @param now by the clock of the machine
   */
  void pass(long now) {
    boolean idle = idleAsOf != WatermarkValues.ACTIVE;
    if (promised == WatermarkValues.UNKNOWN && !idle) {
      outputs.time(promised, WatermarkValues.ACTIVE, now); // takes back that it was idle
    } else if (!first.isDue()) {
      long offered = promised == WatermarkValues.UNKNOWN ? WatermarkValues.SILENT : promised;
      long passed = first.time(offered);
      boolean passesIdle = idle && passed == offered && !first.hasPendingResults();
      outputs.time(passed, passesIdle ? idleAsOf : WatermarkValues.ACTIVE, now);
    }
  }
}
