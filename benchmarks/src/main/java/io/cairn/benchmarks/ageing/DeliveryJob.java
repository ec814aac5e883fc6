package io.cairn.benchmarks.ageing;

import io.cairn.api.Job;
import io.cairn.api.JobArguments;
import io.cairn.api.JobBuilder;
import io.cairn.api.generator.Generator;
import io.cairn.formats.Messages;
import io.cairn.jdbc.Database;
import io.cairn.kafka.Kafka;

/**
 * An endless job that has output at every checkpoint, and no state besides its outbox. With the
 * argument {@code kafka}, it writes its numbers to the topic {@code run}. With the argument {@code
 * database}, it writes them to the table {@value #TABLE}.
 */
public final class DeliveryJob implements Job {
  static final String TABLE = "numbers";

  /** That is several records for each checkpoint. */
  private static final int PER_SECOND = 200;

  /** A row of the table. */
  public record Delivered(String run, long number) {}

  @Override
  public void define(JobBuilder job, JobArguments arguments) {
    String run = arguments.text("run");
    var numbers = job.source("numbers", Generator.numbers().ratePerSecond(PER_SECOND));
    if (arguments.has("kafka")) {
      numbers
          .map(String::valueOf, String.class)
          .sink("out", Kafka.at(arguments.text("kafka")).sink(run, Messages.text()));
    } else {
      numbers
          .map(number -> new Delivered(run, number), Delivered.class)
          .sink("out", Database.at(arguments.text("database")).insert(Delivered.class, TABLE));
    }
  }
}
