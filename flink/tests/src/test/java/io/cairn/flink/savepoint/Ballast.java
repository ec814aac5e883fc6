package io.cairn.flink.savepoint;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.SplittableRandom;
import org.apache.flink.api.common.functions.OpenContext;
import org.apache.flink.api.common.serialization.SimpleStringEncoder;
import org.apache.flink.api.common.state.ValueState;
import org.apache.flink.api.common.state.ValueStateDescriptor;
import org.apache.flink.api.common.typeinfo.Types;
import org.apache.flink.api.common.typeutils.base.array.BytePrimitiveArraySerializer;
import org.apache.flink.connector.file.sink.FileSink;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;
import org.apache.flink.streaming.api.functions.KeyedProcessFunction;
import org.apache.flink.streaming.api.functions.sink.filesystem.bucketassigners.BasePathBucketAssigner;
import org.apache.flink.streaming.api.functions.sink.filesystem.rollingpolicies.OnCheckpointRollingPolicy;
import org.apache.flink.util.Collector;

/**
 * A program with as much state as a test wants. The first number of each key stores random bytes,
 * and its second number emits whether they are still there.
 */
@SuppressWarnings("serial")
public final class Ballast extends KeyedProcessFunction<Long, Long, String> {
  static final int VALUE_BYTES = 1_000;

  private final long keys;
  private transient ValueState<byte[]> values;

  private Ballast(long keys) {
    this.keys = keys;
  }

  /**
   * Runs the last leg of a trip, with a sink that commits its lines at each checkpoint.
   *
   * @param arguments the directory of the trip, its number of keys, and the name of the output
   */
  public static void main(String[] arguments) throws Exception {
    Trip trip = trip(Path.of(arguments[0]), Long.parseLong(arguments[1]));
    StreamExecutionEnvironment flink = StreamExecutionEnvironment.getExecutionEnvironment();
    var source = new NumberSource(trip.gate(), trip.end() / Trip.BLOCKS, trip.end(), trip.end());
    var output = new org.apache.flink.core.fs.Path(trip.path(arguments[2]).toUri());
    FileSink<String> sink =
        FileSink.forRowFormat(output, new SimpleStringEncoder<String>())
            .withBucketAssigner(new BasePathBucketAssigner<>())
            .withRollingPolicy(OnCheckpointRollingPolicy.build())
            .build();
    trip.steps().apply(source.in(flink)).sinkTo(sink).uid("files");
    flink.execute();
  }

  static Trip trip(Path directory, long keys) {
    return new Trip(
        directory,
        2 * keys,
        numbers ->
            numbers
                .keyBy(number -> number % keys, Types.LONG)
                .process(new Ballast(keys))
                .uid("ballast"));
  }

  @Override
  public void open(OpenContext unused) {
    values =
        getRuntimeContext()
            .getState(new ValueStateDescriptor<>("value", BytePrimitiveArraySerializer.INSTANCE));
  }

  @Override
  public void processElement(Long number, Context context, Collector<String> out)
      throws IOException {
    byte[] value = new byte[VALUE_BYTES];
    new SplittableRandom(context.getCurrentKey()).nextBytes(value);
    if (number < keys) {
      values.update(value);
    } else {
      out.collect(context.getCurrentKey() + " " + Arrays.equals(value, values.value()));
    }
  }
}
