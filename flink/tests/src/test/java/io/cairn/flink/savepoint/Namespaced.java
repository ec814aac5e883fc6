package io.cairn.flink.savepoint;

import java.util.ArrayList;
import java.util.List;
import org.apache.flink.api.common.state.ListState;
import org.apache.flink.api.common.state.ListStateDescriptor;
import org.apache.flink.api.common.state.MapState;
import org.apache.flink.api.common.state.MapStateDescriptor;
import org.apache.flink.api.common.typeinfo.Types;
import org.apache.flink.api.common.typeutils.base.StringSerializer;
import org.apache.flink.streaming.api.datastream.DataStream;
import org.apache.flink.streaming.api.operators.AbstractStreamOperator;
import org.apache.flink.streaming.api.operators.BoundedOneInput;
import org.apache.flink.streaming.api.operators.InternalTimer;
import org.apache.flink.streaming.api.operators.InternalTimerService;
import org.apache.flink.streaming.api.operators.OneInputStreamOperator;
import org.apache.flink.streaming.api.operators.Triggerable;
import org.apache.flink.streaming.runtime.streamrecord.StreamRecord;

/**
 * An operator with the state that {@link Medley} lacks: keys and namespaces that both vary in
 * length, values that Kryo serializes, and processing time timers. Those timers never fire. At the
 * end of its input, the operator emits each of them with the state of its key and namespace.
 */
@SuppressWarnings("serial")
final class Namespaced extends AbstractStreamOperator<String>
    implements OneInputStreamOperator<Long, String>, Triggerable<String, String>, BoundedOneInput {
  private static final long NEVER = Long.MAX_VALUE / 2;

  private final ListStateDescriptor<Object> list =
      new ListStateDescriptor<>("list", Types.GENERIC(Object.class));
  private final MapStateDescriptor<String, Object> map =
      new MapStateDescriptor<>("map", Types.STRING, Types.GENERIC(Object.class));
  private final boolean hasOnlyTimers;
  private transient InternalTimerService<String> timers;

  /** A value for which Flink has no serializer of its own. */
  private static final class Opaque {
    private final String text;

    Opaque(String text) {
      this.text = text;
    }

    @Override
    public String toString() {
      return text;
    }
  }

  private Namespaced(boolean hasOnlyTimers) {
    this.hasOnlyTimers = hasOnlyTimers;
  }

  /** Returns the output of two such operators, one of which has nothing but its timers. */
  static DataStream<String> of(DataStream<Long> numbers) {
    var keyed = numbers.keyBy(number -> "k".repeat(1 + (int) (number % 9) * 40), Types.STRING);
    return keyed
        .transform("Namespaced", Types.STRING, new Namespaced(false))
        .uid("namespaced")
        .union(keyed.transform("Timers", Types.STRING, new Namespaced(true)).uid("timers"));
  }

  @Override
  public void open() {
    timers = getInternalTimerService("never", StringSerializer.INSTANCE, this);
  }

  @Override
  public void processElement(StreamRecord<Long> record) throws Exception {
    long number = record.getValue();
    String namespace = "hundred-" + number / 100;
    timers.registerProcessingTimeTimer(namespace, NEVER + number / 100);
    if (!hasOnlyTimers) {
      listIn(namespace).add(new Opaque("a," + number));
      mapIn(namespace).put("n" + number, number % 2 == 0 ? null : new Opaque("v" + number));
    }
  }

  private ListState<Object> listIn(String namespace) throws Exception {
    return getPartitionedState(namespace, StringSerializer.INSTANCE, list);
  }

  private MapState<String, Object> mapIn(String namespace) throws Exception {
    return getPartitionedState(namespace, StringSerializer.INSTANCE, map);
  }

  @Override
  public void endInput() throws Exception {
    timers.forEachProcessingTimeTimer(
        (namespace, time) -> {
          List<String> state = new ArrayList<>();
          if (!hasOnlyTimers) {
            listIn(namespace).get().forEach(element -> state.add(element.toString()));
            mapIn(namespace).entries().forEach(e -> state.add(e.getKey() + "=" + e.getValue()));
          }
          state.sort(null);
          int key = getCurrentKey().toString().length();
          output.collect(new StreamRecord<>("timer " + List.of(key, namespace, time, state)));
        });
  }

  @Override
  public void onEventTime(InternalTimer<String, String> timer) {
    throw new IllegalStateException("a processing time timer has become an event time timer");
  }

  @Override
  public void onProcessingTime(InternalTimer<String, String> timer) {
    throw new IllegalStateException("a timer has fired too early: " + timer);
  }
}
