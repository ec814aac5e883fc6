package io.cairn.chaos;

import io.cairn.api.Job;
import io.cairn.api.JobArguments;
import io.cairn.api.JobBuilder;
import io.cairn.api.KeyedContext;
import io.cairn.api.KeyedOperator;
import io.cairn.api.Output;
import io.cairn.api.Serializers;
import io.cairn.api.ValueState;
import io.cairn.api.files.TransactionalFileSink;
import io.cairn.api.generator.GeneratorSource;
import java.net.URI;

/**
 * Writes the numbers from 0 on to files, each with the last number that had the same key. Its state
 * is too large to travel in an ack, so every checkpoint has a segment.
 */
public final class PaddedNumbers implements Job {
  static final int KEYS = 100;
  private static final int PER_SECOND = 500;

  @Override
  public void define(JobBuilder job, JobArguments arguments) {
    URI out = URI.create(arguments.text("out"));
    job.source(
            "numbers",
            1,
            () -> new GeneratorSource<Long>(number -> number, 0, PER_SECOND),
            Serializers.longs())
        .keyBy(number -> number % KEYS, Serializers.longs())
        .process("last", 2, Last::new, Serializers.string())
        .sink("out", 1, () -> new TransactionalFileSink<String>(out, line -> line));
  }

  private static final class Last implements KeyedOperator<Long, Long, String> {
    private ValueState<Long> last;
    private ValueState<byte[]> padding;

    @Override
    public void open(KeyedContext context) {
      last = context.value("last", Serializers.longs());
      padding = context.value("padding", Serializers.bytes());
    }

    @Override
    public void process(Long key, Long number, Output<String> out) throws Exception {
      out.emit(number + "," + last.getOr(key - KEYS));
      last.put(number);
      padding.put(new byte[20_000]);
    }
  }
}
