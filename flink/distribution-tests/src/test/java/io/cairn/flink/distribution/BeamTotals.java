package io.cairn.flink.distribution;

import java.util.Map;
import org.apache.beam.sdk.Pipeline;
import org.apache.beam.sdk.coders.VarLongCoder;
import org.apache.beam.sdk.io.GenerateSequence;
import org.apache.beam.sdk.io.TextIO;
import org.apache.beam.sdk.options.PipelineOptionsFactory;
import org.apache.beam.sdk.state.MapState;
import org.apache.beam.sdk.state.StateSpec;
import org.apache.beam.sdk.state.StateSpecs;
import org.apache.beam.sdk.state.TimeDomain;
import org.apache.beam.sdk.state.TimerMap;
import org.apache.beam.sdk.state.TimerSpec;
import org.apache.beam.sdk.state.TimerSpecs;
import org.apache.beam.sdk.state.ValueState;
import org.apache.beam.sdk.transforms.Create;
import org.apache.beam.sdk.transforms.DoFn;
import org.apache.beam.sdk.transforms.ParDo;
import org.apache.beam.sdk.transforms.Sum;
import org.apache.beam.sdk.transforms.View;
import org.apache.beam.sdk.transforms.windowing.FixedWindows;
import org.apache.beam.sdk.transforms.windowing.GlobalWindows;
import org.apache.beam.sdk.transforms.windowing.SlidingWindows;
import org.apache.beam.sdk.transforms.windowing.Window;
import org.apache.beam.sdk.values.KV;
import org.apache.beam.sdk.values.PCollectionView;
import org.joda.time.Duration;
import org.joda.time.Instant;

/**
 * A pipeline of Apache Beam that never ends. It sums numbers in sliding windows, keeps each sum in
 * state until a timer fires, and then adds it to a running total. A number, a state or a timer that
 * is lost or repeated therefore changes all later output of its key.
 *
 * <p>The event time is derived from the numbers, so the output does not depend on the speed.
 */
public final class BeamTotals {
  static final int KEYS = 3;

  /** The event time that each file of the output covers. */
  private static final Duration FILE = Duration.standardSeconds(1);

  private static final long MILLIS_PER_NUMBER = 10;

  /** The timers wait for this long, so every checkpoint has some of them. */
  private static final Duration DELAY = Duration.standardSeconds(2);

  private BeamTotals() {}

  /** Takes the directory of the output, the numbers per second, and whether to wait. */
  public static void main(String[] args) {
    Pipeline pipeline =
        Pipeline.create(
            PipelineOptionsFactory.fromArgs(
                    "--runner=FlinkRunner",
                    "--streaming=true",
                    "--attachedMode=" + args[2],
                    "--parallelism=2",
                    "--checkpointingInterval=1000",
                    // A bundle that only checkpoints ever end would hold the watermark back.
                    "--maxBundleTimeMills=200")
                .create());
    PCollectionView<Map<Long, String>> names =
        pipeline
            .apply(Create.of(KV.of(0L, "red"), KV.of(1L, "green"), KV.of(2L, "blue")))
            .apply(View.asMap());
    pipeline
        .apply(
            GenerateSequence.from(0)
                .withRate(Long.parseLong(args[1]), Duration.standardSeconds(1))
                .withTimestampFn(number -> Instant.ofEpochMilli(number * MILLIS_PER_NUMBER)))
        .apply(ParDo.of(new Name(names)).withSideInputs(names))
        .apply(Window.into(SlidingWindows.of(FILE.multipliedBy(3)).every(FILE)))
        .apply(Sum.longsPerKey())
        .apply(Window.into(new GlobalWindows()))
        .apply(ParDo.of(new AddLater()))
        .apply(Window.into(FixedWindows.of(FILE)))
        .apply(TextIO.write().to(args[0] + "/totals").withWindowedWrites().withNumShards(1));
    var unused = pipeline.run();
  }

  /** Gives each number a key from a side input, which makes this an operator with two inputs. */
  static final class Name extends DoFn<Long, KV<String, Long>> {
    private static final long serialVersionUID = 1;
    private final PCollectionView<Map<Long, String>> names;

    Name(PCollectionView<Map<Long, String>> names) {
      this.names = names;
    }

    @ProcessElement
    public void process(ProcessContext context) {
      long number = context.element();
      context.output(KV.of(context.sideInput(names).get(number % KEYS), number));
    }
  }

  /** Adds the sum of each window to its key's total when the window's timer fires. */
  @SuppressWarnings("UnusedVariable") // Beam reads the fields by reflection.
  static final class AddLater extends DoFn<KV<String, Long>, String> {
    private static final long serialVersionUID = 1;

    @StateId("waiting")
    private final StateSpec<MapState<Long, Long>> waitingSpec =
        StateSpecs.map(VarLongCoder.of(), VarLongCoder.of());

    @StateId("total")
    private final StateSpec<ValueState<Long>> totalSpec = StateSpecs.value(VarLongCoder.of());

    @TimerFamily("due")
    private final TimerSpec dueSpec = TimerSpecs.timerMap(TimeDomain.EVENT_TIME);

    @ProcessElement
    public void process(
        @Element KV<String, Long> sum,
        @Timestamp Instant time,
        @StateId("waiting") MapState<Long, Long> waiting,
        @TimerFamily("due") TimerMap timers) {
      Instant due = time.plus(DELAY);
      waiting.put(due.getMillis(), sum.getValue());
      timers.set(Long.toString(due.getMillis()), due);
    }

    @OnTimerFamily("due")
    public void add(
        @Key String key,
        @Timestamp Instant due,
        @StateId("waiting") MapState<Long, Long> waiting,
        @StateId("total") ValueState<Long> total,
        OutputReceiver<String> output) {
      long sum = waiting.get(due.getMillis()).read();
      waiting.remove(due.getMillis());
      Long before = total.read();
      total.write(before == null ? sum : before + sum);
      output.output(due.getMillis() + " " + key + " " + sum + " " + total.read());
    }
  }
}
