package io.cairn.agent.task;

import io.cairn.api.EventTime;
import io.cairn.protocol.FormatLevel;
import io.cairn.storage.state.OperatorStateStore;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;

/** Gives a simulated stream its time. In the product's package, because only tasks do so. */
public final class SimulatedTime {
  /** Nothing was promised yet. */
  public static final long UNKNOWN = WatermarkValues.UNKNOWN;

  private SimulatedTime() {}

  /** Has a source tell the time by what it emits there. */
  public static <T> void begin(
      EventTime<T> rule, OperatorStateStore state, SourceCode<T> code, TaskOutput<T> output) {
    try {
      SourceTime<T> time = new SourceTime<>(rule, state, more -> {}, FormatLevel.NEWEST);
      code.tells(time);
      output.tells(time);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** What a source's task keeps of it. */
  public static List<byte[]> kept(OperatorStateStore state) {
    List<byte[]> parts = state.getList(OperatorStateNames.PARTS);
    return parts == null ? List.of() : parts;
  }

  /** The same, from a snapshot. */
  public static void restore(List<byte[]> parts, OperatorStateStore state) {
    state.putList(OperatorStateNames.PARTS, OperatorStateStore.Redistribution.UNION, parts);
  }

  /** Whether it is a time, or the end of it. */
  public static boolean isKnown(long time) {
    return WatermarkValues.isKnown(time);
  }
}
