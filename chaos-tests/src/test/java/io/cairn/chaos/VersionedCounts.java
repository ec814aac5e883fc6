package io.cairn.chaos;

import io.cairn.api.Job;
import io.cairn.api.JobArguments;
import io.cairn.api.JobBuilder;
import io.cairn.api.KeyedContext;
import io.cairn.api.KeyedOperator;
import io.cairn.api.Operator;
import io.cairn.api.Output;
import io.cairn.api.Serializers;
import io.cairn.api.Stream;
import io.cairn.api.ValueState;
import io.cairn.api.files.TransactionalFileSink;
import io.cairn.api.generator.GeneratorSource;
import java.net.URI;

/**
 * Counts numbers by their last digit, and writes {@code number,count,version}. Version 1 also has
 * the sink {@code audit}. The later versions have one more operator instead, and more counters.
 */
public final class VersionedCounts implements Job {
  static final int KEYS = 10;

  /** This version emits records, and fails at its first checkpoint. */
  static final String BAD = "bad";

  @Override
  public void define(JobBuilder job, JobArguments arguments) {
    String version = arguments.text("version");
    URI out = URI.create(arguments.text("out"));
    URI audit = URI.create(arguments.text("audit"));
    int counters = version.equals("1") ? 1 : 2;
    Stream<Long> numbers =
        job.source(
            "numbers",
            1,
            () -> new GeneratorSource<Long>(number -> number, 0, 500),
            Serializers.longs());
    if (version.equals("1")) {
      numbers.sink("audit", 1, () -> new TransactionalFileSink<Long>(audit, String::valueOf));
    } else {
      numbers = numbers.process("pass", 1, () -> new Pass(version), Serializers.longs());
    }
    numbers
        .keyBy(number -> number % KEYS, Serializers.longs())
        .process("count", counters, () -> new Count(version), Serializers.string())
        .sink("out", counters, () -> new TransactionalFileSink<String>(out, line -> line));
  }

  private record Pass(String version) implements Operator<Long, Long> {
    @Override
    public void process(Long number, Output<Long> out) throws Exception {
      out.emit(number);
    }

    @Override
    public byte[] snapshot() {
      if (version.equals(BAD)) {
        throw new IllegalStateException("this version is bad");
      }
      return new byte[0];
    }
  }

  private static final class Count implements KeyedOperator<Long, Long, String> {
    private final String version;
    private ValueState<Long> count;

    Count(String version) {
      this.version = version;
    }

    @Override
    public void open(KeyedContext context) {
      count = context.value("count", Serializers.longs());
    }

    @Override
    public void process(Long key, Long number, Output<String> out) throws Exception {
      long now = count.getOr(0L) + 1;
      count.put(now);
      out.emit(number + "," + now + "," + version);
    }
  }
}
