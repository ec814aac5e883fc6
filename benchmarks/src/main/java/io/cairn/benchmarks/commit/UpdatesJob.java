package io.cairn.benchmarks.commit;

import io.cairn.api.Job;
import io.cairn.api.JobArguments;
import io.cairn.api.JobBuilder;
import io.cairn.api.KeyedContext;
import io.cairn.api.KeyedOperator;
import io.cairn.api.Output;
import io.cairn.api.Serializers;
import io.cairn.api.ValueState;
import io.cairn.formats.Messages;
import io.cairn.jdbc.Database;
import io.cairn.kafka.Kafka;
import java.util.SplittableRandom;

/** Does what the Flink program of these benchmarks does with real sinks, in Cairn's own API. */
public final class UpdatesJob implements Job {

  private static final int VALUE_BYTES = 1_000;

  /** The wait of every tenth update is measured. */
  private static final int SAMPLE = 10;

  @Override
  public void define(JobBuilder job, JobArguments arguments) {
    Kafka kafka = Kafka.at(arguments.text("kafka"));
    String database = arguments.text("database");
    int parallelism = Integer.parseInt(arguments.text("parallelism"));
    var sampled =
        job.source("in", parallelism, kafka.source("in", Messages.text()), Serializers.string())
            .keyBy(line -> line.substring(0, line.indexOf(' ')), Serializers.string())
            .process("values", parallelism, Values::new, Serializers.string());
    if (database.startsWith("jdbc:")) {
      sampled
          .map(due -> new Row(Long.parseLong(due)), Serializers.records(Row.class))
          .sink("out", parallelism, Database.at(database).insert(Row.class, "sampled"));
    } else {
      sampled.sink("out", parallelism, kafka.sink("out", Messages.text()));
    }
  }

  /** A row of the table. */
  public record Row(long due) {}

  /** Replaces the value of each updated key, and emits the due times of a sample. */
  private static final class Values implements KeyedOperator<String, String, String> {
    private final SplittableRandom random = new SplittableRandom();

    @SuppressWarnings("NullAway.Init") // open() sets this field.
    private ValueState<byte[]> value;

    @Override
    public void open(KeyedContext context) {
      value = context.value("value", Serializers.bytes());
    }

    @Override
    public void process(String key, String line, Output<String> out) throws Exception {
      byte[] incompressible = new byte[VALUE_BYTES];
      random.nextBytes(incompressible);
      value.put(incompressible);
      String due = line.substring(key.length() + 1);
      if (!due.startsWith("-") && random.nextInt(SAMPLE) == 0) {
        out.emit(due);
      }
    }
  }
}
