package io.cairn.agent.task;

import io.cairn.agent.channel.ChannelBuffer;
import io.cairn.agent.channel.ChannelException;
import io.cairn.agent.task.time.ChainWatermark;

/**
 * The state machine that one thread drives: a {@link ChainMachine} for Cairn's own operators, or a
 * {@link io.cairn.agent.task.bare.BareMachine} for a bare operator. A bare operator is a low-level
 * operator that exchanges raw bytes and handles keys, timers and watermarks itself. Cairn runs
 * Flink's operators inside bare operators.
 *
 * <p>A <em>port</em> is the number of one of the machine's input or output channels. All times
 * called {@code now} are nanoseconds of one monotonic clock.
 */
public interface Machine {

  /** Opens the user code. */
  void open() throws TaskException;

  /** Notifies the user code that all channels are connected. */
  void running() throws TaskException;

  /** Queues a buffer that has arrived on the input channel with this port. */
  void arrived(int port, ChannelBuffer buffer);

  /**
   * Sends waiting buffers after the output channel with this port has received credit. This method
   * is also called when the channel has failed, and throws in that case.
   */
  void credited(int port, long now) throws ChannelException;

  /** Applies the coordinator's latest instructions. */
  void obey(Control control, long now) throws TaskException;

  /**
   * Processes about {@code budget} records, and sends output that is due.
   *
   * @param wallMillis the wall-clock time, in milliseconds since 1970
   * @return the number of nanoseconds after which the next step is due even if no input arrives, or
   *     0 if it is due at once
   */
  long step(long now, long wallMillis, int budget) throws TaskException;

  /**
   * Returns how many barriers must arrive before the caller should wake the machine. If the result
   * is positive, a buffer with records should wake it too. A result of 0 means that the machine is
   * blocked, and that neither barriers nor records should wake the machine.
   */
  int barriersWanted();

  /**
   * Returns which share of the coming wait counts as busy, from 0 to 1. It is the share of its
   * limit of open calls that an asynchronous operator uses. A task with 8 of 10 calls open is thus
   * 80 % busy, although its thread does nothing. The share is 0 under backpressure, because the
   * calls then stay open only until their results can be emitted.
   */
  double callShare();

  /**
   * Returns the watermark for monitoring. Any thread may call this method, and the result may be
   * slightly stale.
   */
  ChainWatermark timeReached();

  /**
   * Closes the user code of the task at this position in the chain. The caller must close each task
   * once, even after a failure.
   */
  void close(int stage) throws Exception;
}
