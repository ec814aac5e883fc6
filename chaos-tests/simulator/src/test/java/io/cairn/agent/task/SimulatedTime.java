package io.cairn.agent.task;

import io.cairn.agent.task.time.WatermarkValues;
import io.cairn.api.EventTime;
import io.cairn.storage.entries.OperatorStateNames;
import io.cairn.storage.state.operator.OperatorStateStore;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;

/**
 * Gives a simulated source watermarks. It is in the product's package, as the methods are not
 * public.
 */
public final class SimulatedTime {
  /** The value before the first watermark. */
  public static final long UNKNOWN = WatermarkValues.UNKNOWN;

  private SimulatedTime() {}

  /** Makes a source generate watermarks from the records that it emits to this output. */
  public static <T> void begin(
      EventTime<T> rule, OperatorStateStore state, SourceCode<T> code, TaskOutput<T> output) {
    try {
      SourceTime<T> time = new SourceTime<>(rule, state, more -> {});
      code.useWatermarks(time);
      output.useWatermarks(time);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns the splits' watermarks in a source task's operator state. */
  public static List<byte[]> kept(OperatorStateStore state) {
    List<byte[]> watermarks = state.getList(OperatorStateNames.SPLIT_WATERMARKS);
    return watermarks == null ? List.of() : watermarks;
  }

  /** Puts the splits' watermarks from a snapshot into the operator state. */
  public static void restore(List<byte[]> watermarks, OperatorStateStore state) {
    state.putList(
        OperatorStateNames.SPLIT_WATERMARKS, OperatorStateStore.Redistribution.UNION, watermarks);
  }

  /** Returns whether the value is an ordinary watermark or the final one. */
  public static boolean isKnown(long time) {
    return WatermarkValues.isKnown(time);
  }
}
