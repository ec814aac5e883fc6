package io.cairn.agent.task;

import io.cairn.agent.channel.ChannelException;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The way from an operator over one edge: chooses the channels of a record. */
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
   * Each record goes to whoever owns its key.
   *
   * @param ports to the instances of the receiving operator in order, as for the other ways
   */
  public static <T> EdgeWriter<T> byKey(List<OutputPort> ports, KeyAddress<T, ?> keys) {
    return new EdgeWriter<>(ports, keys, false, 0, 0);
  }

  /**
   * Each record goes to the next one; if there is just one, to that.
   *
   * @param first where the round begins, so that not all senders begin with the same receiver
   */
  public static <T> EdgeWriter<T> inTurn(List<OutputPort> ports, int first) {
    return new EdgeWriter<>(ports, null, false, first % ports.size(), 1);
  }

  /** Each record goes to the same receiver; the others get only barriers and watermarks. */
  public static <T> EdgeWriter<T> toOne(List<OutputPort> ports, int sender) {
    return new EdgeWriter<>(ports, null, false, sender % ports.size(), 0);
  }

  /** Each record goes to all of them. */
  public static <T> EdgeWriter<T> toAll(List<OutputPort> ports) {
    return new EdgeWriter<>(ports, null, true, 0, 0);
  }

  List<OutputPort> ports() {
    return ports;
  }

  /** Sends a record, of which the first so many bytes are the serialized form. */
  void write(T record, byte[] bytes, int length)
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
