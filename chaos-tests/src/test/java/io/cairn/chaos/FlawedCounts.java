package io.cairn.chaos;

import io.cairn.api.Job;
import io.cairn.api.JobArguments;
import io.cairn.api.JobBuilder;
import io.cairn.api.KeyedContext;
import io.cairn.api.KeyedOperator;
import io.cairn.api.Output;
import io.cairn.api.Serializers;
import io.cairn.api.Stream;
import io.cairn.api.ValueState;
import io.cairn.api.files.TransactionalFileSink;
import io.cairn.api.generator.GeneratorSource;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CountDownLatch;

/**
 * Counts numbers by their last digit, and writes {@code number,count}. The argument {@code flaw}
 * says what is wrong with a version. Every flawed version has one more operator and one more state.
 */
public final class FlawedCounts implements Job {
  static final int KEYS = 10;

  /** The versions that throw or hang begin to do so when this file exists. */
  static final String TRIGGER = "trigger";

  /** The version without a flaw fails while this file exists. */
  static final String RETIRED = "retired";

  @Override
  public void define(JobBuilder job, JobArguments arguments) {
    String flaw = arguments.text("flaw");
    String directory = arguments.text("directory");
    URI out = Path.of(directory, "out").toUri();
    Stream<Long> numbers =
        job.source(
            "numbers",
            1,
            () -> new GeneratorSource<Long>(number -> number, 0, 200),
            Serializers.longs());
    if (!flaw.equals("none")) {
      numbers =
          numbers.process(
              "pass",
              1,
              () -> (Long number, Output<Long> next) -> next.emit(number),
              Serializers.longs());
    }
    numbers
        .keyBy(number -> number % KEYS, Serializers.longs())
        .process(
            "count", 2, () -> new Count(flaw, Path.of(directory, TRIGGER)), Serializers.string())
        .sink("out", 2, () -> new TransactionalFileSink<String>(out, line -> line));
  }

  private static final class Count implements KeyedOperator<Long, Long, String> {
    private final String flaw;
    private final Path trigger;
    private ValueState<Long> count;
    private ValueState<Long> last;

    Count(String flaw, Path trigger) {
      this.flaw = flaw;
      this.trigger = trigger;
    }

    @Override
    public void open(KeyedContext context) {
      count = context.value(flaw.equals("miscounts") ? "sum" : "count", Serializers.longs());
      last = flaw.equals("none") ? null : context.value("last", Serializers.longs());
    }

    @Override
    public void process(Long key, Long number, Output<String> out) throws Exception {
      if (flaw.equals("throws") && Files.exists(trigger)) {
        throw new IllegalStateException("this version cannot go on");
      }
      if (flaw.equals("none") && Files.exists(trigger.resolveSibling(RETIRED))) {
        throw new IllegalStateException("this version is retired");
      }
      if (flaw.equals("hangs") && Files.exists(trigger)) {
        new CountDownLatch(1).await();
      }
      if (last != null) {
        last.put(number);
      }
      count.put(count.getOr(0L) + 1);
      out.emit(number + "," + count.get() + (flaw.equals("miscounts") ? ",wrong" : ""));
    }
  }
}
