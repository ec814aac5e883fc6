package io.cairn.changes;

import io.cairn.api.Default;
import io.cairn.api.InputProgress;
import io.cairn.api.Job;
import io.cairn.api.JobArguments;
import io.cairn.api.JobBuilder;
import io.cairn.api.Output;
import io.cairn.api.Poll;
import io.cairn.api.Serializer;
import io.cairn.api.Serializers;
import io.cairn.api.Source;
import io.cairn.api.Stream;
import io.cairn.api.TaskContext;
import io.cairn.changes.Version.Node;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongFunction;

/**
 * The job whose records are counted. It reads the numbers 0, 1, 2 and so on, and gives each sink
 * one line for each: the number, and the number of the version that has sent it to the sinks.
 */
public abstract class CountedJob implements Job {
  /** The argument that holds the {@link Version}. */
  public static final String VERSION = "version";

  /** The event time from one record to the next. */
  private static final long RECORD_MILLIS = 50;

  interface Numbered {
    long id();
  }

  record Item(long id) implements Numbered {}

  static final class Wide {
    record Item(long id, @Default long price) implements Numbered {}

    private Wide() {}
  }

  /** Returns the present conditions. It is called for each record. */
  protected abstract Conditions conditions(JobArguments arguments);

  /** Adds a sink whose lines {@link Testbed#committed} finds under the node's id. */
  protected abstract void addSink(Stream<String> lines, Node node, JobArguments arguments);

  /** Answers a call after some tenths of a second, which causes backpressure. */
  protected abstract <T> CompletableFuture<T> call(T record);

  @Override
  public final void define(JobBuilder job, JobArguments arguments) {
    Version version = Version.parse(arguments.text(VERSION));
    job.keyGroups(8);
    if (version.wide()) {
      define(job, arguments, version, Serializers.of(Wide.Item.class), id -> new Wide.Item(id, 1));
    } else {
      define(job, arguments, version, Serializers.of(Item.class), Item::new);
    }
  }

  private <T extends Numbered> void define(
      JobBuilder job,
      JobArguments arguments,
      Version version,
      Serializer<T> type,
      LongFunction<T> make) {
    Stream<T> records =
        job.source("in", 1, () -> new Numbers<>(arguments, make), type)
            .withWatermarksMillis(record -> record.id() * RECORD_MILLIS, Duration.ZERO);
    for (Node node : version.stages()) {
      records = Stages.add(records, node, type, this::call);
    }
    Stream<String> lines = records.map(record -> line(record, version, arguments), String.class);
    for (Node node : version.sinks()) {
      addSink(lines, node, arguments);
    }
  }

  private String line(Numbered record, Version version, JobArguments arguments) {
    while (conditions(arguments).hanging() == version.number()
        && !Thread.currentThread().isInterrupted()) {
      LockSupport.parkNanos(Duration.ofMillis(50).toNanos());
    }
    if (conditions(arguments).failing() == version.number()) {
      throw new IllegalStateException("version " + version.number() + " is broken");
    }
    return record.id() + " " + version.number();
  }

  private final class Numbers<T> implements Source<T> {
    private static final int RECORDS_PER_POLL = 8;

    private final JobArguments arguments;
    private final LongFunction<T> make;
    private int next;

    Numbers(JobArguments arguments, LongFunction<T> make) {
      this.arguments = arguments;
      this.make = make;
    }

    @Override
    public void open(TaskContext context) {
      next = context.restored().map(bytes -> ByteBuffer.wrap(bytes).getInt()).orElse(0);
    }

    @Override
    public Poll poll(Output<T> out) throws Exception {
      Conditions now = conditions(arguments);
      if (next >= now.input()) {
        return now.complete() ? Poll.end() : Poll.idle(Duration.ofMillis(20));
      }
      for (int end = Math.min(now.input(), next + RECORDS_PER_POLL); next < end; next++) {
        out.emit(make.apply(next));
      }
      return Poll.more();
    }

    /** Always reports unread input, so that the watermark does not advance by itself. */
    @Override
    public Optional<InputProgress> inputProgress() {
      return Optional.of(new InputProgress(next, 1));
    }

    @Override
    public byte[] snapshot() {
      return ByteBuffer.allocate(Integer.BYTES).putInt(next).array();
    }
  }
}
