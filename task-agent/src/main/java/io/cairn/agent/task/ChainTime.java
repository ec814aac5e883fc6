package io.cairn.agent.task;

import io.cairn.agent.task.exchange.ChainOutputs;
import io.cairn.agent.task.time.ChainWatermark;
import io.cairn.agent.task.time.FutureTimestamps;
import io.cairn.agent.task.time.ReportedWatermark;
import io.cairn.agent.task.time.WatermarkCombiner;
import io.cairn.agent.task.time.WatermarkValues;
import io.cairn.api.EventClock;
import java.util.ArrayList;
import java.util.List;

/**
 * Tracks the watermark of an operator chain. The input watermark comes from the chain's source, or
 * is combined from the watermarks of its input channels. This class gives the watermark to the
 * chain's first operator and then forwards it to the chain's outputs. In a job without event time,
 * the watermark stays unknown. Only the chain's thread may use this class.
 *
 * <p>This class stores nothing in checkpoints. Only {@link io.cairn.agent.task.time.GroupTimes} and
 * {@link SourceTime} store watermarks there. After a restore, each source sends its watermark
 * again. The chain reads that watermark once it has processed the restored in-flight records.
 *
 * <p>An idle sender reports the wall-clock time at which it last found nothing to read. The sender
 * is said to be idle <em>as of</em> that time.
 */
final class ChainTime {
  private final TaskCode first;
  private final ChainOutputs outputs;
  private final List<ChainMachine.Role> roles;
  private final List<ReportedWatermark> ports = new ArrayList<>();
  private final WatermarkCombiner all = new WatermarkCombiner(ports);

  /** The channels of the second input, if the operator has two inputs. */
  private final List<ReportedWatermark> secondPorts = new ArrayList<>();

  private final WatermarkCombiner seconds = new WatermarkCombiner(secondPorts);
  private long watermark = WatermarkValues.UNKNOWN;
  private long idleAsOf = WatermarkValues.ACTIVE;

  /**
   * Creates a tracker whose watermark is unknown.
   *
   * @param first the code of the chain's first operator, which is the only one that uses watermarks
   * @param roles the role of each input channel, or an empty list if the chain begins with a source
   */
  ChainTime(TaskCode first, ChainOutputs outputs, List<ChainMachine.Role> roles) {
    this.first = first;
    this.outputs = outputs;
    this.roles = List.copyOf(roles);
    for (ChainMachine.Role role : roles) {
      ReportedWatermark port = new ReportedWatermark();
      ports.add(port);
      if (role.isBroadcast()) {
        port.watermark(WatermarkValues.END); // A broadcast stream never holds the watermark back.
      } else if (role.isSecond()) {
        secondPorts.add(port);
      }
    }
  }

  /**
   * Updates the watermark at the start of a step of the chain.
   *
   * @param wallMillis the wall-clock time, in milliseconds since 1970
   */
  void step(long wallMillis) {
    if (ports.isEmpty()) {
      return;
    }
    long limit = FutureTimestamps.limitAt(wallMillis, first.maxAheadMillis());
    all.step(wallMillis, limit);
    seconds.step(wallMillis, limit);
    if (all.watermark() != watermark) {
      combined();
    }
  }

  /**
   * Handles a watermark that has arrived on an input channel.
   *
   * @param idle the time as of which the sender is idle, or {@link WatermarkValues#ACTIVE}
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

  /**
   * Handles an idle marker, which says that the channel's sender had nothing to read as of the
   * given time, in milliseconds since 1970.
   */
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
   * Sets the chain's input watermark, and gives it to the first operator.
   *
   * @param idle the time as of which all input was idle, or a special value of {@link
   *     WatermarkValues}
   */
  void reached(long time, long idle) {
    watermark = time;
    idleAsOf = idle;
    if (WatermarkValues.isKnown(time)) {
      first.time(time);
    }
  }

  /**
   * Returns how many milliseconds a channel's watermark is ahead of that of the slowest active
   * channel. Returns 0 if either watermark is unknown. An idle channel never counts as ahead,
   * because the chain must keep reading its idle markers.
   */
  long ahead(int port) {
    ReportedWatermark sender = ports.get(port);
    boolean active = !sender.hasEnded() && sender.idleAsOf() == WatermarkValues.ACTIVE;
    return active && EventClock.isKnown(sender.watermark()) && EventClock.isKnown(all.leastActive())
        ? sender.watermark() - all.leastActive()
        : 0;
  }

  /**
   * Returns the watermark for monitoring. Any thread may call this method, and the result may be
   * slightly stale.
   *
   * @param split the name of the source split that holds the watermark back
   */
  ChainWatermark report(String split) {
    boolean idle = idleAsOf != WatermarkValues.ACTIVE;
    long millis = watermark;
    int slowest = ports.isEmpty() ? -1 : Math.max(0, all.slowest());
    return new ChainWatermark(
        idle && millis == WatermarkValues.UNKNOWN ? WatermarkValues.IDLE_WITHOUT_PROOF : millis,
        slowest,
        split,
        idle,
        first.maxAheadMillis());
  }

  /** Returns whether event-time timers are due. They must fire before the next record is read. */
  boolean isDue() {
    return first.isDue();
  }

  /**
   * Forwards the watermark to the outputs, unless event-time timers have yet to fire for that
   * watermark. The chain reports itself as idle only if its first operator has no pending results,
   * because the receivers must wait for such results.
   *
   * @param now the time of the chain's monotonic clock, in nanoseconds
   */
  void pass(long now) {
    boolean idle = idleAsOf != WatermarkValues.ACTIVE;
    if (watermark == WatermarkValues.UNKNOWN && !idle) {
      outputs.time(watermark, WatermarkValues.ACTIVE, now); // This clears an earlier idle status.
    } else if (!first.isDue()) {
      long offered =
          watermark == WatermarkValues.UNKNOWN ? WatermarkValues.IDLE_WITHOUT_PROOF : watermark;
      long passed = first.time(offered);
      boolean passesIdle = idle && passed == offered && !first.hasPendingResults();
      outputs.time(passed, passesIdle ? idleAsOf : WatermarkValues.ACTIVE, now);
    }
  }
}
