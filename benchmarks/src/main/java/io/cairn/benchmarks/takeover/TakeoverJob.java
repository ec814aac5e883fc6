package io.cairn.benchmarks.takeover;

import io.cairn.api.Job;
import io.cairn.api.JobArguments;
import io.cairn.api.JobBuilder;
import io.cairn.api.KeyedContext;
import io.cairn.api.KeyedOperator;
import io.cairn.api.Output;
import io.cairn.api.Poll;
import io.cairn.api.Serializers;
import io.cairn.api.Source;
import io.cairn.api.TaskContext;
import io.cairn.api.ValueState;
import io.cairn.api.files.TransactionalFileSink;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Map;
import java.util.SplittableRandom;

/** Implements a {@link Workload} as a job of Cairn. Each keyed task is chained to a file sink. */
public final class TakeoverJob implements Job {
  /** The id of the source, which has one task. */
  public static final String SOURCE = "numbers";

  /** The id of the keyed operator. */
  public static final String KEYED = "keep";

  /** The id of the sink. */
  public static final String SINK = "out";

  private static final int MOST_TASKS = 100;

  /** Returns the arguments of a job with this many keyed tasks and this output directory. */
  public static Map<String, String> arguments(Workload workload, int tasks, Path output) {
    return Map.of(
        "workload", workload.text(), "tasks", "" + tasks, "output", output.toUri().toString());
  }

  @Override
  public void define(JobBuilder job, JobArguments arguments) {
    Workload workload = Workload.parse(arguments.text("workload"));
    int tasks = (int) arguments.integer("tasks", 1, MOST_TASKS, 2);
    URI output = URI.create(arguments.text("output"));
    job.source(SOURCE, 1, () -> new Numbers(workload), Serializers.longs())
        .keyBy(workload::keyOf, Serializers.longs())
        .process(KEYED, tasks, () -> new Keep(workload), Serializers.string())
        .sink(SINK, tasks, () -> new TransactionalFileSink<String>(output, line -> line));
  }

  /** Emits the numbers that are due. */
  private static final class Numbers implements Source<Long> {
    private static final int BATCH = 128;
    private static final long IDLE_NANOS = 2_000_000;

    private final Workload workload;
    private long next;

    /** When the last number that fills the state was emitted, or 0 before that. */
    private long fullMillis;

    Numbers(Workload workload) {
      this.workload = workload;
    }

    @Override
    public void open(TaskContext context) {
      ByteBuffer saved = ByteBuffer.wrap(context.restored().orElseGet(this::snapshot));
      next = saved.getLong();
      fullMillis = saved.getLong();
    }

    @Override
    public Poll poll(Output<Long> out) throws Exception {
      long now = System.currentTimeMillis();
      if (fullMillis == 0 && !workload.fills(next)) {
        fullMillis = now;
      }
      long due = workload.dueAfter(fullMillis == 0 ? 0 : now - fullMillis);
      if (next >= due) {
        return Poll.idleNanos(IDLE_NANOS);
      }
      for (long end = Math.min(due, next + BATCH); next < end; next++) {
        out.emit(next);
      }
      return Poll.more();
    }

    @Override
    public byte[] snapshot() {
      return ByteBuffer.allocate(2 * Long.BYTES).putLong(next).putLong(fullMillis).array();
    }
  }

  /** Stores each number, and reports the number that it replaces. */
  private static final class Keep implements KeyedOperator<Long, Long, String> {
    private final Workload workload;
    private final SplittableRandom random = new SplittableRandom();
    private int instance;
    private long openedMillis;

    @SuppressWarnings("NullAway.Init") // open() sets this field before any use.
    private ValueState<byte[]> value;

    Keep(Workload workload) {
      this.workload = workload;
    }

    @Override
    public void open(KeyedContext context) {
      value = context.value("value", Serializers.bytes());
      instance = context.instance();
      openedMillis = System.currentTimeMillis();
    }

    @Override
    public void process(Long key, Long number, Output<String> out) throws Exception {
      if (!workload.fills(number)) {
        long previous = workload.numberIn(value.getOr(new byte[0]));
        long now = System.currentTimeMillis();
        out.emit(new OutputLine(number, previous, instance, openedMillis, now).text());
      }
      value.put(workload.value(number, random));
    }
  }
}
