package io.cairn.agent.task.exchange;

import io.cairn.agent.channel.ChannelException;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Sends an operator's records over one edge of the job graph. It chooses the output channel for
 * each record according to the edge's partitioning.
 */
public final class EdgeWriter<T> {
  private final List<OutputPort> ports;
  private final @Nullable KeyAddress<T, ?> keys;
  private final boolean all;
  private final int step;
  private int turn;

  private EdgeWriter(
      List<OutputPort> ports, @Nullable KeyAddress<T, ?> keys, boolean all, int turn, int step) {
    this.ports = List.copyOf(ports);
    this.keys = keys;
    this.all = all;
    this.turn = turn;
    this.step = step;
  }

  /**
   * Returns a writer that sends each record to the task that owns the record's key.
   *
   * @param ports the output channels, one for each instance of the receiving operator, in instance
   *     order; the other factory methods expect the same list
   */
  public static <T> EdgeWriter<T> byKey(List<OutputPort> ports, KeyAddress<T, ?> keys) {
    return new EdgeWriter<>(ports, keys, false, 0, 0);
  }

  /**
   * Returns a writer that distributes the records round-robin.
   *
   * @param first the starting position, so that different senders start with different receivers
   */
  public static <T> EdgeWriter<T> inTurn(List<OutputPort> ports, int first) {
    return new EdgeWriter<>(ports, null, false, first % ports.size(), 1);
  }

  /**
   * Returns a writer that sends all records to one receiver, which is chosen by the sender's
   * number. The other receivers get only barriers and watermarks.
   */
  public static <T> EdgeWriter<T> toOne(List<OutputPort> ports, int sender) {
    return new EdgeWriter<>(ports, null, false, sender % ports.size(), 0);
  }

  /** Returns a writer that broadcasts each record to all receivers. */
  public static <T> EdgeWriter<T> toAll(List<OutputPort> ports) {
    return new EdgeWriter<>(ports, null, true, 0, 0);
  }

  public List<OutputPort> ports() {
    return ports;
  }

  /** Sends a record. Its serialized form is the first {@code length} bytes of {@code bytes}. */
  public void write(T record, byte[] bytes, int length)
      throws IOException, ChannelException, InterruptedException {
    if (all) {
      for (int i = 0; i < ports.size(); i++) {
        ports.get(i).record(bytes, length);
      }
    } else {
      choose(record).record(bytes, length);
    }
  }

  private OutputPort choose(T record) throws IOException {
    if (ports.size() == 1) {
      return ports.get(0);
    }
    if (keys != null) {
      return ports.get(keys.owner(record, ports.size()));
    }
    turn = turn + step == ports.size() ? 0 : turn + step;
    return ports.get(turn);
  }
}
